namespace Actors.Migrations.Tests;

public sealed class AuditConversionTests : IDisposable
{
    private readonly OldDatabase _old = new("2.2/platform-104-audit-conversion");

    [Theory]
    [InlineData("POST /api/campaigns/gala/mailing", "", "tally.send_codes", "campaigns gala")]
    [InlineData("PUT /api/print/members/…/7/limit", "member 7 LEE: 5 a day", "print.set_member_limit", "members 7 LEE")]
    [InlineData("ShowPin /console/print", "file 0a1b2c3d… LEE …08", "print.show_pin", "file-owners LEE …08")]
    [InlineData("GET /api/push/users/{id}", "", "push.view_recipients", "")]
    [InlineData("GET /api/push/users/Ada Lee", "", "push.view_recipients", "users Ada Lee")]
    [InlineData("Send /console/notifications", "user Ada Lee", "push.send_notification", "users Ada Lee")]
    [InlineData("AddToGroup /console/notifications", "choir: ada", "push.change_group", "groups choir, users ada")]
    [InlineData("Revoke /console/tokens", "k1", "platform.revoke_token", "")]
    [InlineData("Revoke /console/campaigns/gala/people", "t1", "tally.revoke_certificate", "campaigns gala")]
    [InlineData("AddReader", "reader 360fb648… Side door", "tally.add_reader", "readers 360fb648… Side door")]
    [InlineData("AssignHost /console/meetings/4", "Omar Li → a1", "meetings.assign_host", "meeting-names Omar Li")]
    [InlineData("AddLink /console/meetings/4", "omar (occurred 2026-01-01)", "meetings.add_link", "links omar")]
    [InlineData("ChangeAlert /console/permits/alerts", "K-1/4 handled", "permits.change_alert", "dossiers K-1")]
    [InlineData("GET /api/dossiers/{id}", "9 more from 1 to 2: K-1", "permits.view_dossiers", "dossiers K-1")]
    [InlineData("TestMail /console/mail", "ada@example.org", "platform.test_mail_server", "emails ada@example.org")]
    [InlineData("guess permits", "", "permits.fail_public_check", "")]
    [InlineData("guess pins", "", "platform.guess_wrong", "")]
    [InlineData("token create", "", "platform.create_token", "")]
    [InlineData("/console/permits/K-1", "", "platform.use_page", "permits K-1")]
    [InlineData("GET /unknown", "", "platform.request_data", "")]
    [InlineData("", "", "platform.other", "")]
    public void Run_AnEvent_StoresItsActionActorAndSubjects(string what, string about, string action, string subjects)
    {
        AddEvent(what, about);

        _old.RunStep();

        var stored = _old.Data.Query(
            "SELECT trim(kind || ' ' || subject_id || ' ' || name) AS text FROM audit_subject"
        );
        Assert.Equal($"{action} k1", _old.Data.Scalar<string>("SELECT action || ' ' || actor_id FROM audit_event"));
        Assert.Equal(subjects, string.Join(", ", stored.Select(row => row["text"])));
    }

    [Fact]
    public void Run_ASummaryRow_StoresItsCountAndTarget()
    {
        AddEvent("GET /api/dossiers/{id}", "9 more from 1 to 2: K-1");

        _old.RunStep();

        Assert.Equal(
            """9 [{"text":"K-1"}]""",
            _old.Data.Scalar<string>("SELECT repeats || ' ' || details FROM audit_event")
        );
    }

    [Fact]
    public void Run_AnUnfinishedErasure_TracesItsEventsBySubject()
    {
        _old.Data.Execute(
            """
            INSERT INTO erasure (kind, fingerprint, traces, requested_at)
            VALUES ('print-member', 'f', '{"audit":[{"value":"7 LEE","actions":[]}],"mail_ids":["m"]}', 0)
            """
        );

        _old.RunStep();

        Assert.Equal(
            """{"audit":[{"subject":{"kind":"members","id":"7","name":"LEE"},"keeps_id":true}],"mail_ids":["m"]}""",
            _old.Data.Scalar<string>("SELECT traces FROM erasure")
        );
    }

    public void Dispose() => _old.Dispose();

    private void AddEvent(string what, string about) =>
        _old.Data.Execute(
            """
            INSERT INTO audit_event (id, who, address, what, about, outcome)
            VALUES (1, 'Zoé (desk) (k1)', '192.0.2.1', @what, @about, '200')
            """,
            new { what, about }
        );
}
