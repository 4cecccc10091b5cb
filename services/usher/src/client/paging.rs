/// The largest number of items in one page. The services return no more.
const PAGE_SIZE: usize = 100;

/// Reads the pages of a list until there are `limit` items or no more pages.
///
/// `read_page` gets the size of the page and its token. It returns the items and the token of the next page.
pub(super) async fn read_pages<T>(
    limit: u32,
    mut read_page: impl AsyncFnMut(i32, String) -> anyhow::Result<(Vec<T>, String)>,
) -> anyhow::Result<Vec<T>> {
    let limit = usize::try_from(limit)?;
    let (mut found, mut page_token) = (Vec::new(), String::new());
    loop {
        let size = i32::try_from((limit - found.len()).min(PAGE_SIZE))?;
        let (items, next) = read_page(size, page_token).await?;
        found.extend(items);
        if found.len() >= limit || next.is_empty() {
            return Ok(found);
        }
        page_token = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_list_ends_at_the_limit_or_after_the_last_page() {
        for (limit, expected) in [(7, vec![7]), (120, vec![100, 20]), (900, vec![100, 100, 50])] {
            let (mut sizes, mut left) = (Vec::new(), 250);
            let found = read_pages(limit, async |size, token| {
                assert_eq!(token.is_empty(), left == 250);
                let size = size.min(left);
                sizes.push(size);
                left -= size;
                Ok((vec![(); usize::try_from(size)?], if left > 0 { "next" } else { "" }.into()))
            });
            assert_eq!(found.await.unwrap().len(), expected.iter().sum::<i32>() as usize);
            assert_eq!(sizes, expected);
        }
    }
}
