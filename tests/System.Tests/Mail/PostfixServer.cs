using Actors.SystemTests.Printing;

namespace Actors.SystemTests.Mail;

/// <summary>A private Postfix with strict checks, which relays what it accepts to a <see cref="MailServer"/>.</summary>
internal sealed class PostfixServer : IAsyncDisposable
{
    private static readonly string s_scripts = Repository.PathOf("tests/System.Tests/Mail");

    private readonly ScratchFolder _folder = new(Prerequisite.Postfix, Prerequisite.Root);

    public int Port { get; } = LoopbackPorts.Allocate();

    public Task StartAsync(int relayPort) => _folder.RunAsync($"sh '{s_scripts}/postfix.sh' {Port} {relayPort}");

    /// <summary>Changes a parameter of <c>main.cf</c> for the following connections.</summary>
    public Task SetAsync(string name, string value) =>
        _folder.RunAsync($"/usr/sbin/postconf -c conf -e '{name}={value}'; touch -d '1 minute ago' conf/main.cf");

    public int CountConnections() =>
        File.ReadLines(Path.Combine(_folder.Folder, "log"))
            .Count(line => line.Contains(": connect from", StringComparison.Ordinal));

    /// <summary>Returns the files of rspamd's reports on the accepted emails. Each is named after its email.</summary>
    public async Task<string[]> ScoreAsync()
    {
        await Eventually.TrueAsync(async () =>
            string.IsNullOrWhiteSpace(await _folder.RunAsync("find queue/incoming queue/active -type f || true"))
        );
        await _folder.RunAsync($"sh '{s_scripts}/rspamd.sh' {LoopbackPorts.Allocate()}");
        return Directory.GetFiles(Path.Combine(_folder.Folder, "copies"), "*.json");
    }

    public async ValueTask DisposeAsync()
    {
        await _folder.RunAsync("/usr/sbin/postfix -c \"$PWD/conf\" stop || true");
        _folder.Dispose();
    }
}
