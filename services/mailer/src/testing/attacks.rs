use mail_parser::MessageParser;

use super::TestService;

/// Texts that could end a line, a header or an email.
pub(crate) const ATTACKS: [&str; 8] = [
    "\rRCPT TO:<eve@evil.example>\r",
    "\nRCPT TO:<eve@evil.example>\n",
    "\r\nBcc: eve@evil.example\r\n",
    "\r\n.\r\nMAIL FROM:<eve@evil.example>\r\nRCPT TO:<eve@evil.example>\r\nDATA\r\nspam",
    "\n.\nMAIL FROM:<eve@evil.example>\n",
    "\r.\rMAIL FROM:<eve@evil.example>\r",
    "\"\r\n <eve@evil.example>, \"",
    "ok\0\u{b}\u{c}\u{85}\u{2028}.",
];

/// Checks that exactly one email to one recipient has arrived, whatever the attack was.
pub(crate) fn assert_is_one_clean_mail(fixture: &TestService, attack: &str) {
    let commands = fixture.sink.commands();
    let verbs: Vec<_> = commands.iter().map(|line| line.get(..4).unwrap()).collect();
    assert_eq!(verbs, ["EHLO", "MAIL", "RCPT", "DATA"], "{attack:?}");
    assert_eq!(commands[2], "RCPT TO:<ada@example.com>\r\n", "{attack:?}");
    let mails = fixture.sink.mails();
    let raw = String::from_utf8(mails[0].raw.clone()).unwrap();
    for line in raw.split("\r\n") {
        assert!(!line.contains(['\r', '\n', '\0']), "{attack:?}: {line:?}");
        assert!(line.len() <= 998, "{attack:?}: {line:?}");
    }

    let mail = MessageParser::default().parse(&mails[0].raw).unwrap();
    let names: Vec<_> =
        mail.headers().iter().map(|header| header.raw_name().to_lowercase()).collect();
    let expected = [
        "from",
        "to",
        "subject",
        "date",
        "message-id",
        "auto-submitted",
        "mime-version",
        "content-type",
    ];
    assert_eq!(names, expected, "{attack:?}");
    let to: Vec<_> = mail.to().unwrap().mailboxes().map(|to| to.address().unwrap()).collect();
    assert_eq!(to, ["ada@example.com"], "{attack:?}");
    assert!(mail.subject().unwrap().starts_with("before"), "{attack:?}");
    assert!(mail.body_text(0).unwrap().contains("after"), "{attack:?}");
    assert!(mail.body_html(0).unwrap().contains("after"), "{attack:?}");
    let parts = (mail.text_body().len(), mail.html_body().len(), mail.attachments().len());
    assert_eq!(parts, (1, 1, 0));
}
