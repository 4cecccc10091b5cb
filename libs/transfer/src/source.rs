//! The bytes of a file, with UTF-16 and ISO-2022-JP turned into UTF-8.

use std::{
    fs::File,
    io::{self, BufRead, BufReader, Read, Seek, SeekFrom},
    path::Path,
};

use encoding_rs::{Decoder, UTF_8};
use sheet::Encoding;

pub(crate) struct Source {
    file: BufReader<File>,
    decoder: Option<Decoder>,
    /// True if the bytes that are read are known to be UTF-8.
    pub is_unicode: bool,
}

impl Source {
    /// Opens a file. The buffer gives the decoder room for whole characters.
    ///
    /// A chosen encoding applies here only if lines cannot be found without it.
    pub fn open(path: &Path, chosen: Option<Encoding>) -> io::Result<BufReader<Self>> {
        let mut file = BufReader::new(File::open(path)?);
        let encoding = match file.fill_buf()? {
            [0x1f, 0x8b, ..] => {
                return Err(io::Error::other("the file is compressed: run gunzip first"));
            }
            [b'P', b'K', 3, 4, ..] => {
                return Err(io::Error::other(
                    "the file is an archive or a workbook: unpack it, or save it as CSV",
                ));
            }
            start => sheet::unicode_encoding(start),
        };
        let encoding = encoding.or(chosen.map(|it| it.0).filter(|it| !it.is_ascii_compatible()));
        let decoder =
            encoding.filter(|it| *it != UTF_8).map(|it| it.new_decoder_without_bom_handling());
        Ok(BufReader::new(Self { file, decoder, is_unicode: encoding.is_some() }))
    }

    /// Opens a file to read it several times. A pipe or UTF-16 is copied, if there is a folder for temporary files.
    ///
    /// The copy has no name, so it ends with the process.
    pub fn open_seekable(path: &Path) -> io::Result<BufReader<Self>> {
        let mut source = Self::open(path, None)?;
        if source.rewind().is_err()
            && let Ok(mut copy) = tempfile::tempfile()
        {
            io::copy(&mut source, &mut copy)?;
            copy.rewind()?;
            source.get_mut().file = BufReader::new(copy);
            source.get_mut().decoder = None;
        }
        Ok(source)
    }
}

impl Read for Source {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Some(decoder) = &mut self.decoder else { return self.file.read(buffer) };
        loop {
            let (_, read, written, _) =
                decoder.decode_to_utf8(self.file.fill_buf()?, buffer, false);
            self.file.consume(read);
            if written > 0 || read == 0 {
                return Ok(written);
            }
        }
    }
}

impl Seek for Source {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        if self.decoder.is_some() {
            return Err(io::Error::other("the file is in UTF-16: convert it to UTF-8"));
        }
        self.file.seek(position)
    }
}
