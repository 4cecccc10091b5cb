//! Streams the lists of a JSON file that has one realm, or an array of realms.
//!
//! serde_json reads one byte at a time, and looks at most one ahead. Watching those bytes gives the line and the
//! text of each item, which serde does not tell.

use std::{
    cell::{Cell, RefCell},
    fmt,
    io::{self, BufReader, Read},
    marker::PhantomData,
    path::Path,
};

use serde::{
    Deserialize, Deserializer,
    de::{self, DeserializeSeed, MapAccess, SeqAccess, Visitor},
};

use crate::{
    ReadError, json,
    lines::{Lines, MAX_ROW_BYTES},
    read::Stop,
    source::Source,
};

pub(super) trait RealmVisitor {
    /// Reads all keys of one realm.
    fn visit<'de, A: MapAccess<'de>>(&mut self, map: A, stream: &Stream) -> Result<(), A::Error>;
}

/// Calls the visitor for each realm in a file.
pub(super) fn visit(path: &Path, visitor: &mut impl RealmVisitor) -> Result<(), Stop> {
    let stream = Stream::default();
    let tap = Tap { reader: Lines::open(path)?.reader, stream: &stream };
    let mut deserializer = serde_json::Deserializer::from_reader(tap);
    let result = Realms { visitor, stream: &stream }.deserialize(&mut deserializer);
    result.and_then(|()| deserializer.end()).map_err(|error| {
        let failure =
            || ReadError::in_line(path, error.line().max(1), json::describe(&error)).into();
        stream.stop.take().unwrap_or_else(failure)
    })
}

/// An item of a list.
pub(super) struct Item<T> {
    pub line: usize,
    /// The first item has 1.
    pub position: usize,
    pub value: T,
    /// The JSON text. An overlong text is cut, but stays too long for [`json::parse`].
    pub bytes: Vec<u8>,
}

/// The state of a file that is being read.
#[derive(Default)]
pub(super) struct Stream {
    line_ends: Cell<usize>,
    last_byte: Cell<u8>,
    /// The text of the current item. It is empty between items.
    item: RefCell<Vec<u8>>,
    /// The cause of an error that only ends serde's work.
    stop: Cell<Option<Stop>>,
}

impl Stream {
    /// Returns a seed that calls `each` for the items of a list.
    pub fn list<T, F: FnMut(Item<T>) -> Result<(), Stop>>(&self, each: F) -> List<'_, T, F> {
        List { stream: self, each, item: PhantomData }
    }
}

struct Tap<'a> {
    reader: BufReader<Source>,
    stream: &'a Stream,
}

impl Read for Tap<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.reader.read(buffer)?;
        let mut item = self.stream.item.borrow_mut();
        for &byte in &buffer[..count] {
            self.stream.last_byte.set(byte);
            if byte == b'\n' {
                self.stream.line_ends.set(self.stream.line_ends.get() + 1);
            }
            if !item.is_empty() && item.len() <= MAX_ROW_BYTES {
                item.push(byte);
            }
        }
        Ok(count)
    }
}

struct Realms<'a, V> {
    visitor: &'a mut V,
    stream: &'a Stream,
}

impl<'de, V: RealmVisitor> DeserializeSeed<'de> for Realms<'_, V> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de, V: RealmVisitor> Visitor<'de> for Realms<'_, V> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a realm")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<(), A::Error> {
        self.visitor.visit(map, self.stream)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut realms: A) -> Result<(), A::Error> {
        let Self { visitor, stream } = self;
        while realms.next_element_seed(Realms { visitor: &mut *visitor, stream })?.is_some() {}
        Ok(())
    }
}

pub(super) struct List<'a, T, F> {
    stream: &'a Stream,
    each: F,
    item: PhantomData<T>,
}

impl<'de, T: Deserialize<'de>, F: FnMut(Item<T>) -> Result<(), Stop>> DeserializeSeed<'de>
    for List<'_, T, F>
{
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_seq(self)
    }
}

impl<'de, T: Deserialize<'de>, F: FnMut(Item<T>) -> Result<(), Stop>> Visitor<'de>
    for List<'_, T, F>
{
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list")
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<(), A::Error> {
        for position in 1.. {
            let seed = ItemSeed { stream: self.stream, position, value: PhantomData };
            let Some(item) = items.next_element_seed(seed)? else { break };
            if let Err(stop) = (self.each)(item) {
                self.stream.stop.set(Some(stop));
                return Err(de::Error::custom("stopped"));
            }
        }
        Ok(())
    }
}

struct ItemSeed<'a, T> {
    stream: &'a Stream,
    position: usize,
    value: PhantomData<T>,
}

impl<'de, T: Deserialize<'de>> DeserializeSeed<'de> for ItemSeed<'_, T> {
    type Value = Item<T>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Item<T>, D::Error> {
        let line = self.stream.line_ends.get() + 1;
        // serde_json has read the first byte already, to see that the list goes on.
        self.stream.item.replace(vec![self.stream.last_byte.get()]);
        let value = T::deserialize(deserializer)?;
        Ok(Item { line, position: self.position, value, bytes: self.stream.item.take() })
    }
}
