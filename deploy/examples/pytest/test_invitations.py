def test_an_invited_person_gets_a_link(usher):
    grace = {"email": "grace@example.com", "password": "a brass difference engine"}
    token = usher.call("/sessions", grace)["access_token"]
    path = f"/organisation-invitations?organisation_id={usher.ids['organisations.acme']}"

    invitation = usher.call(path, {"email": "ada@example.com", "role": "user"}, token)

    assert invitation["status"] == "pending"
    assert f"{usher.url}/invitations/" in usher.email_to("ada@example.com")["text"]
