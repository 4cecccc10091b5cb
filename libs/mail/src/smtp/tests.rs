//! Tests of the SMTP transport.

mod providers;

use lettre::message::{MultiPart, SinglePart, header::ContentType};
use testkit::{Reply, SmtpSink, certificates::FIRST};
use tokio::{
    io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, BufStream, copy_bidirectional},
    net::{TcpListener, TcpStream},
    task::JoinSet,
};
use tokio_rustls::{
    TlsAcceptor,
    rustls::{
        self,
        pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject as _},
    },
};

use super::*;
use crate::{DkimKey, dkim};

const MESSAGE_ID: &str = "<00000000-0000-0000-0000-000000000007.secret@platform.example>";

fn mail(to: &str) -> Message {
    Message::builder()
        .from("usher@platform.example".parse().unwrap())
        .to(to.parse().unwrap())
        .message_id(Some(MESSAGE_ID.to_owned()))
        .header(ContentType::TEXT_PLAIN)
        .body("hello\r\n".to_owned())
        .unwrap()
}

fn open(address: std::net::SocketAddr) -> Smtp {
    open_with(&format!("smtp://{address}"), SmtpOptions::default())
}

fn open_with(url: &str, options: SmtpOptions) -> Smtp {
    let options = SmtpOptions { max_idle: 12, ..options };
    Smtp::open(&SmtpUrl::parse(url).unwrap(), options, &Clock::System).unwrap()
}

fn trusting(ca: &str) -> SmtpOptions {
    SmtpOptions { ca: Some(ca.to_owned()), ..Default::default() }
}

/// Starts a TLS server before the sink, with or without STARTTLS. Its certificate is for 127.0.0.1.
async fn encrypted(sink: &SmtpSink, has_starttls: bool) -> u16 {
    let chain = CertificateDer::from_pem_slice(FIRST.certificate.as_bytes()).unwrap();
    let key = PrivateKeyDer::from_pem_slice(FIRST.key.as_bytes()).unwrap();
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let config = rustls::ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![chain], key)
        .unwrap();
    let tls = TlsAcceptor::from(Arc::new(config));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (port, sink) = (listener.local_addr().unwrap().port(), sink.address());
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let (mut stream, mut behind) =
                (BufStream::new(stream), BufStream::new(TcpStream::connect(sink).await.unwrap()));
            if has_starttls {
                behind.read_line(&mut String::new()).await.unwrap();
                // The last line is what an attacker on the network would add to the plaintext.
                let said = ["220", "250-mx.example\r\n250 STARTTLS", "220\r\n554 injected"];
                for (number, line) in said.into_iter().enumerate() {
                    stream.write_all(format!("{line}\r\n").as_bytes()).await.unwrap();
                    stream.flush().await.unwrap();
                    if number < 2 {
                        stream.read_line(&mut String::new()).await.unwrap();
                    }
                }
            }
            // A client that does not trust the certificate closes the connection.
            if let Ok(mut stream) = tls.accept(stream).await {
                let _ = copy_bidirectional(&mut stream, &mut behind).await;
            }
        }
    });
    port
}

/// Starts a server with a fixed answer to each command. `CONN` stands for the greeting, and `.` for the email.
///
/// A command without a line never gets an answer. Answers are sent in Latin-1.
async fn server(lines: &'static [(&'static str, &'static str)]) -> Smtp {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(async move {
                let (read, mut write) = stream.into_split();
                let mut read = BufReader::new(read).lines();
                let mut heard = "CONN".to_owned();
                let mut is_mail = false;
                loop {
                    let verb = if is_mail { &heard } else { heard.get(..4).unwrap_or(&heard) };
                    let always = [("QUIT", "221 bye"), ("RSET", OK)];
                    let answer = lines.iter().chain(&always).find(|(asked, _)| *asked == verb);
                    if let (Some((_, line)), true) = (answer, !is_mail || heard == ".") {
                        let latin_1 = line.chars().map(|it| u8::try_from(it).unwrap());
                        write.write_all(&Vec::from_iter(latin_1.chain(*b"\r\n"))).await.unwrap();
                        is_mail = line.starts_with("354");
                    }
                    let Ok(Some(line)) = read.next_line().await else { return };
                    heard = line;
                }
            });
        }
    });
    open(address)
}

const GREETED: (&str, &str) = ("CONN", "220 mx.example");
const KNOWN: (&str, &str) = ("EHLO", "250 mx.example");
const OK: &str = "250 ok";

/// The clock is paused, and jumps to the next deadline when all tasks wait.
#[tokio::test(start_paused = true)]
async fn the_time_limit_of_each_answer_follows_the_rfc() {
    for (lines, to_what, minutes) in [
        (&[][..], "its greeting", 5),
        (&[GREETED], "its greeting", 5),
        (&[GREETED, KNOWN], "MAIL", 5),
        (&[GREETED, KNOWN, ("MAIL", OK)], "RCPT", 5),
        (&[GREETED, KNOWN, ("MAIL", OK), ("RCPT", OK)], "DATA", 2),
        (&[GREETED, KNOWN, ("MAIL", OK), ("RCPT", OK), ("DATA", "354 go on")], "the email", 10),
    ] {
        let smtp = server(lines).await;
        let begun = Instant::now();
        let late = smtp.send(&mail("ada@example.com")).await.unwrap_err();
        assert!(matches!(late, MailError::Late(what) if what == to_what), "{late:?}");
        let waited = begun.elapsed();
        let least = Duration::from_secs(minutes * 60);
        assert!(
            (least..least + Duration::from_secs(240)).contains(&waited),
            "{to_what}: {waited:?}"
        );
        // A connection that still owes an answer is not used again.
        assert!(lock(&smtp.idle).is_empty(), "{to_what}");
    }
}

#[tokio::test]
async fn a_shutdown_aborts_only_the_emails_that_are_not_past_data() {
    let (sink, stop) = (SmtpSink::start().await, CancellationToken::new());
    let send = |smtp: Smtp| {
        let smtp = smtp.stopped_by(stop.clone());
        tokio::spawn(async move { smtp.send(&mail("ada@example.com")).await })
    };
    sink.reply(&[Reply::Hold]);
    let before_data = send(server(&[GREETED, KNOWN, ("MAIL", OK), ("RCPT", OK)]).await);
    let past_data = send(open(sink.address()));
    testkit::eventually("the mail is held", async || sink.offered().pop()).await;
    stop.cancel();
    for given_up in [before_data, send(open(sink.address()))] {
        assert!(matches!(given_up.await.unwrap(), Err(MailError::Stopped)));
    }
    sink.release();
    past_data.await.unwrap().unwrap();
    assert_eq!(sink.offered().len(), 1);
}

#[tokio::test]
async fn a_late_answer_to_one_email_does_not_count_for_the_next() {
    let sink = SmtpSink::start().await;
    let smtp = open(sink.address());
    sink.reply(&[Reply::Hold, Reply::Refuse]);
    let held = tokio::spawn({
        let smtp = smtp.clone();
        async move { smtp.send(&mail("ada@example.com")).await }
    });
    testkit::eventually("the mail is held", async || (sink.offered().len() == 1).then_some(()))
        .await;
    held.abort();
    assert!(held.await.unwrap_err().is_cancelled());
    sink.release();
    let refused = smtp.send(&mail("eve@example.com")).await;
    assert!(matches!(refused, Err(MailError::Refused(_))), "{refused:?}");
}

#[tokio::test]
async fn a_connection_is_reused_even_after_a_refused_email() {
    let sink = SmtpSink::start().await;
    let smtp = open(sink.address());
    sink.reply(&[Reply::Line("250 taken"), Reply::Delay, Reply::Refuse]);
    let mut outcomes = Vec::new();
    for _ in 0..4 {
        outcomes.push(match smtp.send(&mail("ada@example.com")).await {
            Ok(()) => None,
            Err(MailError::Delayed(reply) | MailError::Refused(reply)) => reply.code,
            Err(_) => Some(0),
        });
    }
    assert_eq!(outcomes, [None, Some(451), Some(550), None]);
    let verbs = sink.commands();
    let verbs: Vec<_> = verbs.iter().map(|line| &line[..4]).collect();
    let mail = ["MAIL", "RCPT", "DATA"];
    let expected = [&["EHLO"][..], &mail, &mail, &["RSET"], &mail, &["RSET"], &mail].concat();
    assert_eq!(verbs, expected);
}

#[tokio::test]
async fn the_connections_of_concurrent_emails_are_reused() {
    let sink = SmtpSink::start().await;
    let smtp = open(sink.address());
    for wave in 1..=2 {
        sink.reply(&[Reply::Hold; 12]);
        let mut going = JoinSet::new();
        for _ in 0..12 {
            let smtp = smtp.clone();
            going.spawn(async move { smtp.send(&mail("ada@example.com")).await });
        }
        let held = async || (sink.offered().len() == 12 * wave).then_some(());
        testkit::eventually("all mails are held", held).await;
        sink.accept_all();
        assert!(going.join_all().await.iter().all(Result::is_ok));
    }
    let greetings = sink.commands().iter().filter(|line| line.starts_with("EHLO")).count();
    assert_eq!(greetings, 12);
}

#[tokio::test]
async fn a_reply_counts_by_its_code() {
    let send = async |accepted: &'static str, to_email: &'static str| {
        let mut lines = vec![("CONN", "220 Grüße"), ("DATA", "354"), (".", to_email)];
        lines.extend(["EHLO", "MAIL", "RCPT"].map(|verb| (verb, accepted)));
        server(lines.leak()).await.send(&mail("ada@example.com")).await
    };
    let long = &*"250 ".repeat(1_000).leak();
    for answer in ["250", "250 ", "250 übernommen", "250-\r\n250- \r\n250", "250-a\n250 b", long] {
        send(answer, answer).await.expect(answer);
    }
    for (answer, expected) in [
        ("451", "delayed: transient error (451): "),
        ("550", "refused: permanent error (550): "),
        (
            "550-5.1.1 Empfänger\r\n550 5.1.1 fehlt",
            "refused: permanent error (550): 5.1.1 Empf\u{fffd}nger fehlt",
        ),
    ] {
        assert_eq!(send(OK, answer).await.unwrap_err().to_string(), expected);
    }
}

#[tokio::test]
async fn required_tls_never_falls_back_to_plaintext() {
    const OFFER: &str = "250-mx.example\r\n250 STARTTLS";
    for (to_ehlo, to_starttls) in [
        ("250", "220"),
        (OFFER, "454"),
        (OFFER, "502 überhaupt nicht"),
        (OFFER, "OK"),
        (OFFER, "220"),
    ] {
        // This server speaks no TLS, and would accept the email in plaintext.
        let mut lines = vec![GREETED, ("EHLO", to_ehlo), ("STAR", to_starttls), ("DATA", "354")];
        lines.extend(["MAIL", "RCPT", "."].map(|verb| (verb, OK)));
        let plain = server(lines.leak()).await;
        plain.send(&mail("ada@example.com")).await.unwrap();
        let url = format!("smtp://127.0.0.1:{}?tls=required", plain.server.url.port);
        let sent = open_with(&url, SmtpOptions::default()).send(&mail("ada@example.com")).await;
        assert!(matches!(sent, Err(MailError::Delayed(_))), "{to_ehlo} {to_starttls}: {sent:?}");
    }
}

#[tokio::test]
async fn an_answer_is_unreadable_only_after_the_data() {
    let send = async |to_rcpt: &'static str, to_email: &'static str| {
        let envelope = [GREETED, KNOWN, ("MAIL", OK), ("RCPT", to_rcpt)];
        let lines = [&envelope[..], &[("DATA", "354 go on"), (".", to_email)]].concat();
        let smtp = server(lines.leak()).await;
        let error = smtp.send(&mail("ada@example.com")).await.unwrap_err();
        assert!(lock(&smtp.idle).is_empty());
        error
    };
    let too_long = &*"250-ok\r\n".repeat(20_000).leak();
    for answer in ["250-ok\r\n251 ok", "OK", "2500", "", too_long] {
        let after = send(OK, answer).await;
        assert!(matches!(after, MailError::Unreadable(_)), "{answer}: {after}");
        let before = send(answer, OK).await.to_string();
        assert!(before.starts_with("delayed: the mail server's answer is unreadable"), "{before}");
    }
    assert!(matches!(send(OK, "354 more").await, MailError::Unreadable(_)));

    // A server that has crashed has not answered, and the email must not be lost.
    let sink = SmtpSink::start().await;
    sink.reply(&[Reply::Cut]);
    let cut = open(sink.address()).send(&mail("ada@example.com")).await;
    assert!(matches!(cut, Err(MailError::Delayed(_))), "{cut:?}");
}

#[tokio::test]
async fn a_closed_connection_is_replaced() {
    let sink = SmtpSink::start().await;
    let smtp = open(sink.address());
    smtp.send(&mail("ada@example.com")).await.unwrap();
    // The server closes the connection after its next answer, and the client notices only at the next email.
    sink.reply(&[Reply::Reset]);
    let _ = smtp.send(&mail("ada@example.com")).await;
    smtp.send(&mail("eve@example.com")).await.unwrap();
    let address = sink.address();
    drop(sink);
    // No connection is kept if the server ends the session.
    let ended = server(&[GREETED, KNOWN, ("MAIL", "421 bye")]).await;
    let goes = ended.send(&mail("ada@example.com")).await;
    assert!(matches!(goes, Err(MailError::Delayed(_))), "{goes:?} {address}");
    assert!(lock(&ended.idle).is_empty());
}

#[tokio::test]
async fn an_email_is_only_delayed_if_the_server_refuses_the_connection() {
    for lines in [
        &[("CONN", "554 not you")][..],
        &[GREETED, ("EHLO", "502 what?")],
        &[GREETED, KNOWN, ("MAIL", "530 5.7.0 must issue STARTTLS")],
        &[GREETED, KNOWN, ("MAIL", "550 5.1.1 <usher@platform.example>... User unknown")],
        &[GREETED, KNOWN, ("MAIL", OK), ("RCPT", "550 5.1.1 <usher@platform.example> unknown")],
        &[
            GREETED,
            KNOWN,
            ("MAIL", OK),
            ("RCPT", OK),
            ("DATA", "354 go on"),
            (".", "550 5.1.1 <usher@platform.example> inconnu"),
        ],
    ] {
        let delayed = server(lines).await.send(&mail("ada@example.com")).await;
        assert!(matches!(delayed, Err(MailError::Delayed(_))), "{lines:?}: {delayed:?}");
    }
    // These servers do not offer the required STARTTLS, or do not know the account.
    let sink = SmtpSink::start().await;
    for url in [
        format!("smtp://{}?tls=required", sink.address()),
        format!("smtp://ada:secret@{}", sink.address()),
    ] {
        let delayed = open_with(&url, SmtpOptions::default()).send(&mail("ada@example.com")).await;
        assert!(matches!(delayed, Err(MailError::Delayed(_))), "{url}: {delayed:?}");
    }
    assert!(
        sink.commands().iter().all(|line| line.starts_with("EHLO") || line.starts_with("QUIT"))
    );

    // An error about the email itself is permanent.
    for lines in [
        &[GREETED, KNOWN, ("MAIL", OK), ("RCPT", OK), ("DATA", "552 too large")][..],
        &[GREETED, KNOWN, ("MAIL", OK), ("RCPT", "550 5.1.1 nobody")],
    ] {
        let refused = server(lines).await.send(&mail("ada@example.com")).await;
        assert!(matches!(refused, Err(MailError::Refused(_))), "{lines:?}: {refused:?}");
    }
}

#[tokio::test]
async fn any_refusal_before_rcpt_only_delays() {
    for answer in [
        "550 Payment overdue",
        "550 Zahlung überfällig",
        "552 5.2.2 mailbox full",
        "550 5.7.1 Invalid credentials for relay",
        "550 5.7.30 Basic authentication is not supported for Client Submission.",
        "451 Nicht jetzt",
    ] {
        let smtp = server(vec![GREETED, KNOWN, ("MAIL", answer)].leak()).await;
        let error = smtp.send(&mail("ada@example.com")).await.unwrap_err();
        assert!(matches!(&error, MailError::Delayed(it) if it.stage == Stage::Sender), "{error}");
    }
}

#[tokio::test]
async fn an_encrypted_email_goes_only_to_a_server_with_a_trusted_certificate() {
    let ca = FIRST.authority;
    for (has_starttls, scheme, tls) in [
        (false, "smtps", ""),
        (true, "smtp", "?tls=required"),
        (true, "smtp", "?tls=opportunistic"),
    ] {
        let sink = SmtpSink::start().await;
        let port = encrypted(&sink, has_starttls).await;
        for (host, ca) in [("127.0.0.1", ""), ("localhost", ca)] {
            let smtp = open_with(&format!("{scheme}://{host}:{port}{tls}"), trusting(ca));
            let delayed = smtp.send(&mail("ada@example.com")).await;
            assert!(matches!(delayed, Err(MailError::Delayed(_))), "{scheme}{tls}: {delayed:?}");
        }
        assert_eq!(sink.commands(), [""; 0], "{scheme}{tls}");
        let smtp = open_with(&format!("{scheme}://127.0.0.1:{port}{tls}"), trusting(ca));
        for _ in 0..2 {
            smtp.send(&mail("ada@example.com")).await.unwrap();
        }
        assert_eq!((sink.taken(), sink.commands().len()), (2, 7), "{scheme}{tls}");
    }
}

#[tokio::test(start_paused = true)]
async fn unused_connections_are_closed() {
    let sink = SmtpSink::start().await;
    let smtp = open(sink.address());
    smtp.send(&mail("ada@example.com")).await.unwrap();
    assert_eq!(lock(&smtp.idle).len(), 1);
    testkit::eventually("the connection is closed", async || {
        lock(&smtp.idle).is_empty().then_some(())
    })
    .await;
}

#[test]
fn a_dot_at_the_beginning_of_a_line_does_not_end_the_email() {
    for (mail, wire) in [
        ("a\r\n.\r\nb\r\n", "a\r\n..\r\nb\r\n.\r\n"),
        (".a\r\n..b", "..a\r\n...b\r\n.\r\n"),
        ("a.\r\n\r\n", "a.\r\n\r\n.\r\n"),
        ("", "\r\n.\r\n"),
    ] {
        assert_eq!(DotStuffed(mail.as_bytes()).to_string(), wire, "{mail:?}");
    }
}

#[tokio::test]
async fn a_receiver_can_verify_the_signature_of_a_sent_email() {
    let sink = SmtpSink::start().await;
    let key = include_str!("../dkim/tests/rsa-2048.pem");
    // The author decides about the signature, not the address for bounces.
    let domain = MailDomain::parse("platform.example").unwrap();
    let dkim = Arc::new(Dkim::new(DkimKey::parse(key).unwrap().into(), "mails".to_owned(), domain));
    let options = SmtpOptions {
        dkim: Some(dkim.clone()),
        bounce_address: "b@other.example".parse().ok(),
        ..Default::default()
    };
    let smtp = open_with(&format!("smtp://{}", sink.address()), options);
    let part = |kind, text: &str| SinglePart::builder().header(kind).body(text.to_owned());
    let parts = MultiPart::alternative()
        .singlepart(part(ContentType::TEXT_PLAIN, ".\r\nGr\u{fc}\u{df}e,  Ada \r\n\r\n"))
        .singlepart(part(ContentType::TEXT_HTML, "<p>Gr\u{fc}\u{df}e</p>\r\n"));
    let mail = Message::builder()
        .from("Usher <usher@platform.example>".parse().unwrap())
        .to("Ad\u{e4} Lovelace <ada@example.com>".parse().unwrap())
        .message_id(Some(MESSAGE_ID.to_owned()))
        .reply_to("help@abc.example".parse().unwrap())
        .subject("Grace Hopper l\u{e4}dt Sie ein: ".repeat(5))
        .multipart(parts)
        .unwrap();
    smtp.send(&mail).await.unwrap();
    let raw = String::from_utf8(sink.mails()[0].raw.clone()).unwrap();
    assert_eq!(dkim::tests::verify(&dkim, &raw), Ok(()));
    // The test changes one character of the HTML part.
    let changed = raw.replacen("PHA+", "PHA/", 1);
    assert_ne!(changed, raw);
    assert_eq!(dkim::tests::verify(&dkim, &changed), Err("the body was changed"));
}

#[tokio::test]
async fn settings_choose_the_greeting_and_the_address_for_bounces() {
    let sink = SmtpSink::start().await;
    let url = format!("smtp://{}", sink.address());
    let options = SmtpOptions {
        hello_name: MailDomain::parse("mx.platform.example").ok(),
        bounce_address: "b@platform.example".parse().ok(),
        ..Default::default()
    };
    open_with(&url, options).send(&mail("ada@example.com")).await.unwrap();
    let sender =
        format!("MAIL FROM:<b+{}@platform.example>\r\n", ReturnTag::of(MESSAGE_ID).unwrap());
    assert_eq!(sink.commands()[..2], ["EHLO mx.platform.example\r\n", &sender]);
    open_with(&url, SmtpOptions::default()).send(&mail("ada@example.com")).await.unwrap();
    assert!(sink.commands().contains(&"MAIL FROM:<usher@platform.example>\r\n".to_owned()));
}
