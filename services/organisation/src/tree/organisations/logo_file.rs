//! The files that people upload as logos. Logos are stored as PNG.

use std::io::Cursor;

use kernel::Malformed;
use zune_jpeg::{
    JpegDecoder,
    zune_core::{bytestream::ZCursor, colorspace::ColorSpace, options::DecoderOptions},
};

/// Size of an organisation's logo.
const MAX_BYTES: usize = 50_000;
/// Size of a PNG or JPEG file that is scaled down to a logo.
pub const MAX_FILE_BYTES: usize = 1_000_000;
/// Width and height of an organisation's logo, in pixels. A small file can unpack to fill a browser's memory.
const MAX_PIXELS: usize = 2_000;
/// The greatest height of a converted logo: four times that at which it is shown.
const CONVERTED_HEIGHT: usize = 192;

const DAMAGED: Malformed = Malformed("a picture in the format PNG or JPEG");

/// Returns a whole PNG or JPEG picture as a small PNG file. One that is so already stays as it is.
///
/// SVG is refused, because it can contain scripts.
pub fn parse(file: Vec<u8>) -> Result<Vec<u8>, Malformed> {
    if file.len() > MAX_FILE_BYTES {
        return Err(Malformed("a file of at most 1,000,000 bytes"));
    }
    let is_jpeg = file.starts_with(&[0xff, 0xd8]);
    let picture = if is_jpeg { read_jpeg(&file)? } else { read_png(&file)? };
    if !is_jpeg && file.len() <= MAX_BYTES {
        return Ok(file);
    }
    picture.to_small_png().map_err(|_| DAMAGED)
}

/// Reads a PNG picture onto white, on which logos are shown.
fn read_png(file: &[u8]) -> Result<Picture, Malformed> {
    let mut decoder = png::Decoder::new(Cursor::new(file));
    // With these, each pixel is grey or RGB in 8 bits, followed by its opacity.
    decoder.set_transformations(png::Transformations::ALPHA | png::Transformations::STRIP_16);
    let mut reader = decoder.read_info().map_err(|_| DAMAGED)?;
    check_dimensions(reader.info().width as usize, reader.info().height as usize)?;
    let mut pixels = vec![0; reader.output_buffer_size().ok_or(DAMAGED)?];
    let frame = reader.next_frame(&mut pixels).map_err(|_| DAMAGED)?;
    let pixels = pixels[..frame.buffer_size()].chunks_exact(frame.color_type.samples());
    let rgb = pixels.filter_map(<[u8]>::split_last).flat_map(|(opacity, colour)| {
        let on_white = |value: u8| 255 - (u16::from(255 - value) * u16::from(*opacity) / 255) as u8;
        [0, 1, 2].map(|channel| on_white(colour[channel % colour.len()]))
    });
    Ok(Picture { width: frame.width as usize, height: frame.height as usize, rgb: rgb.collect() })
}

fn check_dimensions(width: usize, height: usize) -> Result<(), Malformed> {
    let fits = [width, height].iter().all(|side| (1..=MAX_PIXELS).contains(side));
    if fits { Ok(()) } else { Err(Malformed("at most 2,000 pixels in each direction")) }
}

fn read_jpeg(file: &[u8]) -> Result<Picture, Malformed> {
    let options =
        DecoderOptions::default().set_strict_mode(true).jpeg_set_out_colorspace(ColorSpace::RGB);
    let mut decoder = JpegDecoder::new_with_options(ZCursor::new(file), options);
    decoder.decode_headers().map_err(|_| DAMAGED)?;
    let (width, height) = decoder.dimensions().ok_or(DAMAGED)?;
    check_dimensions(width, height)?;
    let rgb = decoder.decode().ok().filter(|rgb| rgb.len() == width * height * 3);
    Ok(Picture { width, height, rgb: rgb.ok_or(DAMAGED)? })
}

struct Picture {
    width: usize,
    height: usize,
    /// Three bytes for each pixel, row by row.
    rgb: Vec<u8>,
}

impl Picture {
    /// Scales the picture down until its file is small enough.
    fn to_small_png(&self) -> Result<Vec<u8>, png::EncodingError> {
        let mut factor = self.height.div_ceil(CONVERTED_HEIGHT);
        loop {
            let file = self.shrink(factor).to_png()?;
            if file.len() <= MAX_BYTES {
                return Ok(file);
            }
            factor += factor.div_ceil(3);
        }
    }

    /// Replaces each square of pixels with its average.
    fn shrink(&self, factor: usize) -> Self {
        let width = self.width.div_ceil(factor);
        let height = self.height.div_ceil(factor);
        let mut sums = vec![(0_usize, 0_usize); width * height * 3];
        for (index, value) in self.rgb.iter().enumerate() {
            let x = index / 3 % self.width;
            let y = index / 3 / self.width;
            let (sum, count) = &mut sums[(y / factor * width + x / factor) * 3 + index % 3];
            *sum += usize::from(*value);
            *count += 1;
        }
        let rgb = sums.into_iter().map(|(sum, count)| (sum / count) as u8).collect();
        Self { width, height, rgb }
    }

    fn to_png(&self) -> Result<Vec<u8>, png::EncodingError> {
        let mut file = Vec::new();
        let mut encoder = png::Encoder::new(&mut file, self.width as u32, self.height as u32);
        encoder.set_color(png::ColorType::Rgb);
        let mut writer = encoder.write_header()?;
        writer.write_image_data(&self.rgb)?;
        writer.finish()?;
        Ok(file)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 400 by 200 pixels: red on the left, white on the right.
    const JPEG: &[u8] = include_bytes!("tests/logo.jpg");

    #[test]
    fn a_jpeg_logo_becomes_a_smaller_png_with_the_same_picture() {
        let file = parse(JPEG.to_vec()).unwrap();
        let mut picture = png::Decoder::new(Cursor::new(&file)).read_info().unwrap();
        assert_eq!(picture.info().size(), (200, 100));
        let row = picture.next_row().unwrap().unwrap().data().to_vec();
        for (found, expected) in [(&row[..3], [200, 30, 30]), (&row[597..], [255; 3])] {
            assert!(found.iter().zip(expected).all(|(a, b)| a.abs_diff(b) < 4), "{found:?}");
        }
    }

    #[test]
    fn a_large_png_of_any_colour_type_is_scaled_down_onto_white() {
        use png::{BitDepth::*, ColorType::*};
        for (colour_type, depth, pixel, expected) in [
            (Rgb, Eight, &[200, 30, 30][..], [200, 30, 30]),
            (Rgba, Eight, &[0, 0, 0, 0], [255; 3]),
            (Rgba, Sixteen, &[255, 0, 0, 0, 0, 0, 128, 0], [255, 127, 127]),
            (Grayscale, Eight, &[9], [9; 3]),
            (Grayscale, Sixteen, &[9, 0], [9; 3]),
            (GrayscaleAlpha, Eight, &[9, 255], [9; 3]),
            (Indexed, Eight, &[0], [1, 2, 3]),
        ] {
            let mut file = Vec::new();
            let mut encoder = png::Encoder::new(&mut file, 300, 200);
            encoder.set_color(colour_type);
            encoder.set_depth(depth);
            encoder.set_compression(png::Compression::NoCompression);
            if colour_type == Indexed {
                encoder.set_palette(vec![1, 2, 3]);
            }
            encoder.write_header().unwrap().write_image_data(&pixel.repeat(300 * 200)).unwrap();

            let small = parse(file).unwrap();
            let picture = read_png(&small).unwrap();
            assert_eq!([picture.width, picture.height], [150, 100], "{colour_type:?}");
            assert_eq!(picture.rgb[..3], expected, "{colour_type:?}");
            assert_eq!(parse(small.clone()).unwrap(), small);
        }
    }

    #[test]
    fn the_dimensions_of_a_jpeg_logo_are_checked_before_it_is_decoded() {
        let frame = JPEG.windows(2).position(|it| it == [0xff, 0xc0]).unwrap();
        let mut tall = JPEG.to_vec();
        // The file has too little data for this height, so decoding it would fail in another way.
        tall[frame + 5..frame + 7].copy_from_slice(&2_001_u16.to_be_bytes());
        assert!(parse(tall).unwrap_err().0.contains("2,000 pixels"));
        assert_eq!(parse(JPEG[..100].to_vec()).unwrap_err().0, DAMAGED.0);
        let heavy = [JPEG, &vec![0; MAX_FILE_BYTES]].concat();
        assert!(parse(heavy).unwrap_err().0.contains("1,000,000 bytes"));
    }

    #[test]
    fn a_photograph_as_a_logo_is_scaled_down_until_it_fits() {
        let width = 300;
        let height = 150;
        let step = |it: &u32| Some(it.wrapping_mul(1_664_525).wrapping_add(1_013_904_223));
        let noise = std::iter::successors(Some(1), step).map(|it| (it >> 24) as u8);
        let picture = Picture { width, height, rgb: noise.take(width * height * 3).collect() };
        assert!(picture.to_png().unwrap().len() > MAX_BYTES);
        assert!(parse(picture.to_small_png().unwrap()).is_ok());
    }
}
