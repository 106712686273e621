using Actors.Privacy;
using Dapper;

namespace Actors.Platform.Tests.Stores;

/// <summary>Tests the conversion of the audit events that version 2.1 wrote.</summary>
public sealed class AuditConversionTests
{
    private static readonly FormerAuditReader s_reader = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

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
    public void Read_AFormerEvent_GivesItsActionAndSubjects(string what, string about, string action, string subjects)
    {
        var converted = s_reader.Read("Zoé (desk) (k1)", what, about);

        Assert.Equal((action, "k1"), (converted.Action, converted.ActorId));
        Assert.Equal(subjects, string.Join(", ", converted.Subjects.Select(found => $"{found.Kind} {found}")));
    }

    [Fact]
    public async Task Upgrade_SeveralPagesAndAnUnfinishedErasure_ConvertsAllAndLetsTheErasureFinish()
    {
        const int Count = 5_100;
        using var folder = new TemporaryFolder();
        var installation = new Installation(folder.Path, Database: null);
        await using (var created = installation.OpenStorageServices())
        {
            created.GetRequiredService<Tables>();
        }

        installation.WriteOlderJournal();
        await using var connection = installation.ConnectToSqlite();
        await connection.ExecuteAsync(
            """
            WITH RECURSIVE number (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < @Count)
            INSERT INTO audit_event (id, who, address, what, about, outcome)
            SELECT n, 'Ada (a1)', '192.0.2.1', 'DELETE /api/dossiers/K-' || n, '', '200' FROM number;
            INSERT INTO erasure (kind, fingerprint, traces, requested_at)
            VALUES ('dossier', 'f', '{"audit":[{"value":"K-5100","actions":[]}]}', 0)
            """,
            new { Count }
        );

        await using var upgraded = installation.OpenStorageServices();
        var eraser = new AuditCopyEraser(upgraded.GetRequiredService<AuditStore>());
        var traces = await connection.QuerySingleAsync<string>("SELECT traces FROM erasure");
        await eraser.EraseAsync([ColumnTypes.FromJson<RecordTraces>(traces)], Cancellation);

        Assert.Equal(
            Count,
            await CountAsync("audit_event WHERE action = 'permits.delete_dossier' AND actor_id = 'a1'")
        );
        Assert.Equal(1, await CountAsync("audit_event WHERE what = 'DELETE /api/dossiers/[erased]'"));
        Assert.Equal(Count - 1, await CountAsync("audit_subject"));

        Task<int> CountAsync(string rows) => connection.ExecuteScalarAsync<int>($"SELECT count(*) FROM {rows}");
    }
}
