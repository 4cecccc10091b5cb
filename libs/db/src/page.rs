//! Keyset pagination of lists, in the order that the caller asks for.

mod order;
mod token;

use kernel::{Fields, Malformed, Uuid};
use sea_orm::{
    ColumnTrait, EntityTrait, ExprTrait as _, Order as Direction, QueryFilter as _,
    QueryOrder as _, QuerySelect as _, Select, sea_query::Expr,
};

pub use self::{order::CREATED_AT, token::time_key};
use self::{order::Order, token::Token};

/// Items in one page of a list.
const MAX_PAGE_SIZE: i32 = 100;
/// Items in one page of a list that contains only identifiers.
const MAX_LARGE_PAGE_SIZE: i32 = 1000;

/// A request for one page of a list: the rows after a given place (AIP-158, keyset pagination).
///
/// Every page costs the same, if an index has the order's columns.
///
/// Rows are ordered by their identifiers, which are UUIDv7 and so sort by creation time. Or they are ordered
/// by a sort key, and by identifier where two rows have the same key.
///
/// The column of a sort key is BINARY: it holds a text, such as a [`kernel::sort_key`], as UTF-8 bytes. Every
/// database sorts bytes alike. A text column has a collation, and two servers can sort the same texts
/// differently. The exception is the key [`CREATED_AT`]: its column is a time, and [`time_key`] makes its bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageRequest {
    size: u64,
    order: Order,
    /// The last identifier of the previous page.
    pub after: Option<Uuid>,
    /// The last sort key of the previous page.
    pub after_key: Vec<u8>,
}

/// The rows of a page, and the token that asks for the next page.
pub struct Page<T> {
    /// At most as many rows as the caller asked for.
    pub rows: Vec<T>,
    /// The `page_token` of the next request; empty after the last page.
    pub next_page_token: String,
}

impl PageRequest {
    /// Reads `page_size` (0 means 50, at most 100) and `page_token`, and notes violations. The rows are in
    /// the order of creation.
    pub fn parse(fields: &mut Fields, page_size: i32, page_token: &str) -> Option<Self> {
        Self::parse_ordered(fields, page_size, page_token, "", &[])
    }

    /// Reads `page_size` (0 means 50, at most 1000) and `page_token`, for lists that contain only
    /// identifiers. Notes violations; the rows are in the order of creation.
    pub fn parse_large(fields: &mut Fields, page_size: i32, page_token: &str) -> Option<Self> {
        let max_size = (MAX_LARGE_PAGE_SIZE, Malformed("1 to 1000, or 0 for the default of 50"));
        Self::parse_sized(fields, (page_size, max_size), page_token, "", &[])
    }

    /// Reads `page_size`, `page_token` and `order_by`, and notes violations.
    ///
    /// `order_by` is one field in the form of AIP-132: `created_at` (the default, also if it is empty) or one
    /// of `keys`. ` desc` after it reverses the order. A token of another order is a violation.
    pub fn parse_ordered(
        fields: &mut Fields,
        page_size: i32,
        page_token: &str,
        order_by: &str,
        keys: &'static [&'static str],
    ) -> Option<Self> {
        let max_size = (MAX_PAGE_SIZE, Malformed("1 to 100, or 0 for the default of 50"));
        Self::parse_sized(fields, (page_size, max_size), page_token, order_by, keys)
    }

    fn parse_sized(
        fields: &mut Fields,
        (size, (max_size, expected)): (i32, (i32, Malformed)),
        page_token: &str,
        order_by: &str,
        keys: &'static [&'static str],
    ) -> Option<Self> {
        let size = match size {
            0 => Ok(50),
            size if (1..=max_size).contains(&size) => Ok(size.unsigned_abs().into()),
            _ => Err(expected),
        };
        let size = fields.read("page_size", size);
        // A token can only be checked against its order.
        let order = fields.read("order_by", Order::parse(order_by, keys))?;
        let token =
            fields.read_optional("page_token", page_token, |token| Token::parse(token, order))?;
        let (after, after_key) = token.map(|token| (token.id, token.key)).unzip();
        Some(Self { size: size?, order, after, after_key: after_key.unwrap_or_default() })
    }

    /// The sort key, which is one of the list's keys. `None` for the order of creation.
    pub fn key(&self) -> Option<&'static str> {
        self.order.key
    }

    /// True if the order is reversed.
    pub fn descending(&self) -> bool {
        self.order.descending
    }

    /// The number of rows to fetch: one more than the page holds, to learn whether there is a next page.
    pub fn limit(&self) -> u64 {
        self.size + 1
    }

    /// Orders a query and limits it to the rows of this page. [`PageRequest::cut_ordered`] then makes the
    /// page.
    ///
    /// `key` is the BINARY column of [`PageRequest::key`], or `None` if that is `None`. An index should have
    /// the columns that the query filters by, then `key`, then `id`.
    pub fn apply<E, K, I>(&self, rows: Select<E>, key: Option<K>, id: I) -> Select<E>
    where
        E: EntityTrait,
        K: ColumnTrait,
        I: ColumnTrait,
    {
        debug_assert_eq!(key.is_some(), self.order.key.is_some(), "the column of the sort key");
        let mut rows = rows;
        if let Some(id_before) = self.after {
            let columns = key.map(|key| Expr::col(key.as_column_ref())).into_iter();
            let value = match self.order.key {
                Some(CREATED_AT) => Expr::value(token::time_of(&self.after_key)),
                _ => Expr::value(self.after_key.clone()),
            };
            let values = key.map(|_| value).into_iter();
            // Compare the columns as one tuple: then a planner finds the place in an index. It may not do so
            // for the equivalent condition with OR.
            let place = Expr::tuple(columns.chain([Expr::col(id.as_column_ref())]));
            let before = Expr::tuple(values.chain([Expr::value(id_before)]));
            let is_after = if self.order.descending { place.lt(before) } else { place.gt(before) };
            rows = rows.filter(is_after);
        }
        let direction = if self.order.descending { Direction::Desc } else { Direction::Asc };
        if let Some(key) = key {
            rows = rows.order_by(key, direction.clone());
        }
        rows.order_by(id, direction).limit(self.limit())
    }

    /// Makes a page from fetched rows that are in the order of creation. `id` returns the identifier that the
    /// query ordered by.
    pub fn cut<T>(&self, rows: Vec<T>, id: impl Fn(&T) -> Uuid) -> Page<T> {
        self.cut_ordered(rows, |row| (Vec::new(), id(row)))
    }

    /// Makes a page from fetched rows. `place` returns a row's sort key and its identifier; the key is
    /// ignored in the order of creation.
    ///
    /// The rows may come from several queries, each with [`PageRequest::apply`], if they are merged in the
    /// requested order.
    pub fn cut_ordered<T>(
        &self,
        mut rows: Vec<T>,
        place: impl Fn(&T) -> (Vec<u8>, Uuid),
    ) -> Page<T> {
        let size = usize::try_from(self.size).unwrap_or(usize::MAX);
        let more = rows.len() > size;
        rows.truncate(size);
        let next_page_token = match rows.last() {
            Some(last) if more => {
                let (key, id) = place(last);
                let key = if self.order.key.is_some() { key } else { Vec::new() };
                Token { id, key }.encode(self.order)
            }
            _ => String::new(),
        };
        Page { rows, next_page_token }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(n: &u128) -> Uuid {
        Uuid::from_u128(*n)
    }

    #[test]
    fn pages_follow_each_other_without_gaps() {
        let mut fields = Fields::default();
        let first = PageRequest::parse(&mut fields, 2, "").unwrap();
        let page = first.cut(vec![1, 2, 3], id);
        assert_eq!(page.rows, [1, 2]);
        let next = PageRequest::parse(&mut fields, 2, &page.next_page_token).unwrap();
        assert_eq!(next.after, Some(id(&2)));
        assert_eq!(next.cut(vec![3], id).next_page_token, "");
    }

    #[test]
    fn a_bad_size_and_a_bad_token_are_both_reported() {
        let mut fields = Fields::default();
        assert_eq!(PageRequest::parse(&mut fields, 101, "rubbish!"), None);
        let named: Vec<_> = fields.violations().iter().map(|v| v.field.as_str()).collect();
        assert_eq!(named, ["page_size", "page_token"]);
    }

    #[test]
    fn a_token_of_another_order_is_a_violation_of_the_token() {
        let parse = |token: &str, order: &str| {
            let mut fields = Fields::default();
            let page = PageRequest::parse_ordered(&mut fields, 1, token, order, &["name"]);
            let named: Vec<_> = fields.violations().iter().map(|v| v.field.clone()).collect();
            page.ok_or(named)
        };
        let page = parse("", "name").unwrap();
        let page = page.cut_ordered(vec![1, 2], |n| (b"ada".to_vec(), id(n)));
        let next = parse(&page.next_page_token, "name").unwrap();
        assert_eq!(
            (next.key(), next.descending(), next.after),
            (Some("name"), false, Some(id(&1)))
        );
        for other in ["", "created_at desc", "name desc"] {
            assert_eq!(parse(&page.next_page_token, other).unwrap_err(), ["page_token"], "{other}");
        }
        assert_eq!(parse("", "email").unwrap_err(), ["order_by"]);
    }
}
