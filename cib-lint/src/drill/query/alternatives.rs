//! Expands queries with alternatives, as in the row label `web1 or web2 fails`.

/// A row label has at most two lists of alternatives: resources and nodes.
const MAX_ALTERNATIVE_LISTS: usize = 2;

/// Expands `a, b or c` and `any node` into one query for each combination.
pub(in crate::drill) fn expand(words: &[&str], nodes: &[String]) -> Vec<String> {
    expand_up_to(MAX_ALTERNATIVE_LISTS, words, nodes)
}

fn expand_up_to(limit: usize, words: &[&str], nodes: &[String]) -> Vec<String> {
    if limit == 0 {
        return vec![words.join(" ")];
    }

    let (choice, rest): (Vec<&str>, _) = match words {
        [] => return vec![String::new()],
        ["any", "node", rest @ ..] => (nodes.iter().map(String::as_str).collect(), rest),
        _ => {
            let names = words.iter().take_while(|it| it.ends_with(',')).count();
            match &words[names..] {
                [last, "or", other, rest @ ..] => {
                    let names = words[..names].iter().map(|it| it.trim_end_matches(','));
                    (names.chain([*last, *other]).collect(), rest)
                }
                _ => (vec![words[0]], &words[1..]),
            }
        }
    };
    let behind = expand_up_to(limit - usize::from(choice.len() > 1), rest, nodes);
    let all = choice.iter().flat_map(|name| {
        behind
            .iter()
            .map(move |behind| format!("{name} {behind}").trim_end().to_owned())
    });
    all.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expands_each_combination_of_alternatives() {
        let nodes = ["n1", "n2"].map(str::to_owned);
        let each = |text: &str| {
            let words: Vec<_> = text.split_whitespace().collect();
            expand(&words, &nodes)
        };
        assert_eq!(each("a fails"), ["a fails"]);
        assert_eq!(each("a, b or c fails"), ["a fails", "b fails", "c fails"]);
        assert_eq!(
            each("a or b fails on any node"),
            [
                "a fails on n1",
                "a fails on n2",
                "b fails on n1",
                "b fails on n2"
            ]
        );
        let endless = "a or b ".repeat(50);
        assert_eq!(each(&endless).len(), 4);
    }
}
