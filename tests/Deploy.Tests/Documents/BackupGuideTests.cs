namespace Actors.Deploy.Tests.Documents;

public sealed class BackupGuideTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task BackupGuide_WhenFollowed_KeepsAScanAfterRestoreAndMigrationToPostgres()
    {
        Prerequisites.Require(Prerequisite.Gpg, Prerequisite.Shell);
        await using var database = await PostgresServer.StartAsync();
        await using var guide = new Document("docs/operate/backup.md")
        {
            Variables =
            {
                ["DATABASE"] = await database.CreateDatabaseAsync(),
                ["ASPNETCORE_URLS"] = $"http://127.0.0.1:{LoopbackPorts.Allocate()}",
            },
        };
        await guide.RunCommandsAsync(
            $$$"""
            export GNUPGHOME=$PWD ACTORS=$ASPNETCORE_URLS CERT={{{Guid.NewGuid()}}} READER={{{Guid.NewGuid()}}}
            AUTH="Authorization: Bearer $(actors token create --name test --scope admin)"
            actors
            curl -H "$AUTH" -X PUT $ACTORS/api/campaigns/fair --json '{"name":"Fair"}'
            curl -H "$AUTH" $ACTORS/qrcode/fair/save-reader/$READER --json '{"enable_tallying":true}'
            curl -H "$AUTH" $ACTORS/qrcode/fair/save-certificate/$CERT --json '{"data":{"name":"Ada"}}'
            """,
            Cancellation
        );
        Assert.Equal("first", await ScanAsync());

        await guide.RunUpToSectionAsync("Restore", Cancellation);
        await guide.RunCommandsAsync(
            """curl -H "$AUTH" $ACTORS/api/status | jq -e .stored.lastBackup.at; gpgconf --kill all""",
            Cancellation
        );
        await guide.StopServersAsync(Cancellation);
        await guide.RunSectionAsync("Restore", Cancellation);
        await guide.RunCommandsAsync("actors", Cancellation);
        Assert.Equal("duplicate", await ScanAsync());

        await guide.StopServersAsync(Cancellation);
        await guide.RunToEndAsync(Cancellation);
        await guide.RunCommandsAsync(
            "export ConnectionStrings__Actors=$DATABASE\nsilo\nactors\n"
                + "curl --retry 60 --retry-delay 1 $ACTORS/readyz",
            Cancellation
        );
        Assert.Equal("duplicate", await ScanAsync());
        await guide.RunCommandsAsync(
            """curl -H "$AUTH" $ACTORS/api/status | jq -e '.stored.epoch.reason == "move"'""",
            Cancellation
        );

        Task<string> ScanAsync() =>
            guide.RunCommandsAsync(
                $$"""
                SCAN='{"events":[{"certificate":"'$CERT'","event":"{{Guid.NewGuid()}}","timestamp":'$EPOCHSECONDS'}]}'
                until curl --retry 20 $ACTORS/pointage/?uuid=$READER --json $SCAN |
                    jq -r '.data.outcomes[].outcome' | grep -v unconfirmed; do [ $SECONDS -lt 400 ]; done
                """,
                Cancellation
            );
    }
}
