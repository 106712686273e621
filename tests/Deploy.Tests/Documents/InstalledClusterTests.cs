using static Actors.Deploy.Tests.Documents.InstalledMachine;

namespace Actors.Deploy.Tests.Documents;

/// <summary>
/// Runs an API process, a silo and PostgreSQL under systemd. Each test injects a fault, then diagnoses and fixes it
/// with the guide's commands.
/// </summary>
public sealed class InstalledClusterTests(InstalledCluster machine) : IClassFixture<InstalledCluster>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ApiProcess_ThatHadOnlyABackupPassphrase_GetsABackupFolder()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");

        var settings = await guide.RunCommandsAsync("cat /etc/actors/secrets.env", Cancellation);

        Assert.Contains("Backup__Folder=/var/lib/actors/backups", settings, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DatabaseOutage_IsReported_AndTheApiAndSiloKeepRunning()
    {
        const string Processes = "systemctl show actors actors-silo -p MainPID";
        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunSectionAsync("First look", Cancellation);
        var before = await guide.RunCommandsAsync(Processes, Cancellation);
        await guide.RunCommandsAsync(
            $"systemctl stop 'postgresql@*'\n{BuildRetryCommand("[[ $(curl -s $ACTORS/readyz) == *reached* ]]")}",
            Cancellation
        );

        await guide.RunSectionAsync("Database down", Cancellation);

        Assert.Equal(before, await guide.RunCommandsAsync(Processes, Cancellation));
    }

    [Fact]
    public async Task WrongClock_IsReported_UntilItIsCorrected()
    {
        await machine.InstallPackagesAsync("libfaketime systemd-timesyncd");
        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunSectionAsync("First look", Cancellation);
        await guide.RunCommandsAsync(
            $$"""
            printf '%s\n' LD_PRELOAD=$(ls /usr/lib/*/faketime/libfaketimeMT.so.1) \
                FAKETIME{=-2h,_DONT_FAKE_MONOTONIC=1,_FORCE_MONOTONIC_FIX=0} |
                tee -a /etc/actors{,-silo}/secrets.env
            systemctl restart actors actors-silo
            {{BuildRetryCommand("journalctl -u actors-silo -o cat | grep '^The clock is .* behind the last start'")}}
            sed -i s/:11111/:11112/ /etc/actors-silo/secrets.env && systemctl restart actors-silo
            {{WaitUntilReadyCommand}}
            {{BuildRetryCommand("findings | grep -E 'is (7200|719.) s behind'")}}
            curl -H "$AUTH" -X PUT $ACTORS/api/campaigns/clock --json '{"name":"Clock"}'
            CERT={{Guid.NewGuid()}} READER={{Guid.NewGuid()}}
            curl -H "$AUTH" $ACTORS/qrcode/clock/save-reader/$READER --json '{"enable_tallying":true}'
            curl -H "$AUTH" $ACTORS/qrcode/clock/save-certificate/$CERT \
                --json '{"data":{"name":"Ada"},"validity_start":"'$(date -Is -d '-1 hour')'"}'
            """,
            Cancellation
        );
        Assert.Equal("early", await ScanAsync());

        await guide.RunNextBlockAsync("Clock wrong", Cancellation);
        await guide.RunNextBlockAsync("Clock wrong", Cancellation);
        // Simulate an NTP correction by removing libfaketime, because the container cannot set the real clock.
        await guide.RunCommandsAsync("sed -i /faketime/Id /etc/actors{,-silo}/secrets.env", Cancellation);
        await guide.RunSectionAsync("Clock wrong", Cancellation);

        Assert.Equal("first", await ScanAsync());
        await guide.RunCommandsAsync(BuildRetryCommand("! findings | grep clock"), Cancellation);

        Task<string> ScanAsync() =>
            guide.RunCommandsAsync(
                $$"""
                SCAN='{"now":'$EPOCHSECONDS',"since":"","events":[{"certificate":"'$CERT'","event":"{{Guid.NewGuid()}}","timestamp":'$EPOCHSECONDS'}]}'
                {{BuildRetryCommand(
                    "curl -s $ACTORS/pointage/?uuid=$READER --json $SCAN | jq -r '.data.outcomes[]?.outcome' | grep -v unconfirmed"
                )}}
                """,
                Cancellation
            );
    }

    [Fact]
    public async Task SiloWithAWrongPassword_ReportsIt_AndJoinsOnceItIsCorrected()
    {
        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunSectionAsync("First look", Cancellation);
        await guide.RunCommandsAsync(
            $"""
            sed -i s/=right/=wrong/ /etc/actors-silo/secrets.env && systemctl restart actors-silo
            {BuildRetryCommand(
                "[ $(systemctl show actors-silo -P NRestarts) -ge 2 ] && findings | grep 'The silo is not responding'"
            )}
            """,
            Cancellation
        );

        await guide.RunNextBlockAsync("Silo keeps restarting", Cancellation);
        await guide.RunCommandsAsync("sed -i s/=wrong/=right/ /etc/actors-silo/secrets.env", Cancellation);

        Assert.EndsWith(
            "\n1 active silos",
            await guide.RunSectionAsync("Silo keeps restarting", Cancellation),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task LeakedClusterTlsCertificate_CanBeReplacedByFollowingTheGuide()
    {
        await using var guide = machine.OpenGuide("docs/operate/security.md");

        Assert.Contains(
            "DELETE 1",
            await guide.RunSectionAsync("When the database or a backup leaked", Cancellation),
            StringComparison.Ordinal
        );

        await guide.RunCommandsAsync(WaitUntilReadyCommand, Cancellation);
    }
}
