namespace Actors.Migrations.Tests.Steps;

public sealed class FailedInvitationStepsTests
{
    private const int Sent = 2;
    private const int Failed = 3;

    [Fact]
    public void Run_MeetingWithFailedEmails_MarksTheLinksWhoseLatestFailed()
    {
        using var database = new OldDatabase("3.0/432-meetings-failed-invitations");
        var id = Guid.NewGuid();
        var created = OldDatabase.Now.ToUnixTimeSeconds();
        var links = new JsonArray(
            CreateLink(1, sequence: 0, "User"),
            CreateLink(2, sequence: 1, "Agent"),
            CreateLink(3, sequence: 0, "User", revoked: OldDatabase.Now),
            new JsonObject { ["Number"] = 4 }
        );
        var state = new JsonObject { ["Meeting"] = new JsonObject(), ["Links"] = links };
        var erased = new JsonObject { ["ErasedAt"] = OldDatabase.Now };
        database.Data.States.Insert("meeting", [($"meeting:{id}", state), ("meeting:b", erased)], isSecret: true);
        AddMail(database, $"meeting-{id:N}-1-{created}-0>a@example.org", Failed);
        AddMail(database, $"meeting-{id:N}-2-{created}-0>b@example.org", Failed);
        AddMail(database, $"meeting-{id:N}-2-{created}-1>b@example.org", Sent);
        AddMail(database, $"meeting-{id:N}-3-{created}-0>c@example.org", Failed);

        database.RunStep();

        var rows = database.Data.Query($"SELECT * FROM meeting_invitation WHERE meeting = '{id}' ORDER BY link");
        Assert.Equal(
            [(false, true, true), (true, true, false), (false, false, true)],
            rows.Select(row => (row.Get<bool>("is_host"), row.Get<bool>("is_listed"), row.Get<bool>("has_failed")))
        );
    }

    [Theory]
    [InlineData(Failed, 0, true)]
    [InlineData(Failed, 1, false)]
    [InlineData(Sent, 0, false)]
    public void Run_InvitedColleague_IsMarkedIfTheLatestInvitationFailed(int state, int invitedAt, bool expected)
    {
        using var database = new OldDatabase("3.0/430-platform-staff-mail");
        database.Data.Execute(
            """
            INSERT INTO staff_account
              (id, email, email_key, name, name_key, roles, is_admin, admin_until, stamp, created_at, invited_at)
            VALUES ('staff:a', 'a@example.org', 'a@example.org', 'A', 'a', '[]', FALSE, 0, '', 0, @invitedAt)
            """,
            new { invitedAt }
        );
        AddMail(database, "staff-link:staff:a:00>a@example.org", state);

        database.RunStep();

        Assert.Equal(expected, database.Data.Scalar<bool>("SELECT mail_failed FROM staff_account"));
    }

    [Fact]
    public void Run_FailedPermitEmails_KeepsThoseOfReportsButNotOfDeletedDossiers()
    {
        using var database = new OldDatabase("3.0/434-permits-known-failures");
        AddMail(database, "permit-report-75-2026-12-1>a@example.org", Failed);
        AddMail(database, "permit-report-75-2026-12-1>b@example.org", Failed);
        AddMail(database, "permit-report-92-2026-12-1>a@example.org", Sent);
        AddMail(database, "permit-alert-1-2-100-5>a@example.org", Failed);

        database.RunStep();

        var row = Assert.Single(database.Data.Query("SELECT mail_id FROM permit_failed_mail"));
        Assert.Equal("permit-report-75-2026-12-1", row.Get<string>("mail_id"));
    }

    private static JsonObject CreateLink(int number, int sequence, string role, DateTimeOffset? revoked = null) =>
        new()
        {
            ["Number"] = number,
            ["Content"] = new JsonObject { ["Role"] = role },
            ["Created"] = OldDatabase.Now,
            ["Invited"] = OldDatabase.Now,
            ["Revoked"] = revoked,
            ["Sequence"] = sequence,
        };

    private static void AddMail(OldDatabase database, string id, int state) =>
        database.Data.Execute(
            "INSERT INTO mail (id, state, tries, next_attempt_at, payload) VALUES (@id, @state, 1, 0, x'')",
            new { id, state }
        );
}
