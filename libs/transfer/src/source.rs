//! The bytes of a file, with UTF-16 turned into UTF-8.

use std::{
    fs::File,
    io::{self, BufRead, BufReader, Read, Seek, SeekFrom},
    path::Path,
};

use encoding_rs::{Decoder, UTF_8};

pub(crate) struct Source {
    file: BufReader<File>,
    utf_16: Option<Decoder>,
    /// True if the first bytes show that the file is in Unicode.
    pub is_unicode: bool,
}

impl Source {
    /// Opens a file. The buffer gives the decoder room for whole characters.
    pub fn open(path: &Path) -> io::Result<BufReader<Self>> {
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
        let utf_16 =
            encoding.filter(|it| *it != UTF_8).map(|it| it.new_decoder_without_bom_handling());
        Ok(BufReader::new(Self { file, utf_16, is_unicode: encoding.is_some() }))
    }

    /// Opens a file to read it several times. A pipe or UTF-16 is copied, if there is a folder for temporary files.
    ///
    /// The copy has no name, so it ends with the process.
    pub fn open_seekable(path: &Path) -> io::Result<BufReader<Self>> {
        let mut source = Self::open(path)?;
        if source.rewind().is_err()
            && let Ok(mut copy) = tempfile::tempfile()
        {
            io::copy(&mut source, &mut copy)?;
            copy.rewind()?;
            source.get_mut().file = BufReader::new(copy);
            source.get_mut().utf_16 = None;
        }
        Ok(source)
    }
}

impl Read for Source {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Some(decoder) = &mut self.utf_16 else { return self.file.read(buffer) };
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
        if self.utf_16.is_some() {
            return Err(io::Error::other("the file is in UTF-16: convert it to UTF-8"));
        }
        self.file.seek(position)
    }
}
