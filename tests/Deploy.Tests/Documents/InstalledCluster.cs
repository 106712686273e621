namespace Actors.Deploy.Tests.Documents;

/// <summary>An <see cref="InstalledMachine"/> that also runs Debian's PostgreSQL and a silo.</summary>
public sealed class InstalledCluster : InstalledMachine
{
    protected override async Task InstallAsync()
    {
        await base.InstallAsync();
        await using var guide = OpenGuide("deploy/README.md");
        await guide.RunCommandsAsync(
            """
            pg_createcluster "$(ls /usr/lib/postgresql | sort -V | tail -n 1)" main
            systemctl daemon-reload && systemctl start postgresql
            runuser -u postgres -- psql -c "CREATE USER actors PASSWORD 'right one'" \
                -c 'CREATE DATABASE actors OWNER actors'
            echo 'Backup__Passphrase=nobody-will-guess-this' >>/etc/actors/secrets.env
            DATABASE='Host=127.0.0.1;Database=actors;Username=actors;Password=right one' ADDRESS=127.0.0.1
            """,
            Cancellation
        );
        await guide.RunSectionAsync("A silo", Cancellation);
        await guide.RunCommandsAsync(WaitUntilReadyCommand, Cancellation);
        await CreateAdminTokenAsync(guide);
    }
}
