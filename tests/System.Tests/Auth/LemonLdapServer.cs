using System.Diagnostics;

namespace Actors.SystemTests.Auth;

/// <summary>Debian's LemonLDAP::NG on a free loopback port, with one client named <c>actors</c>.</summary>
internal sealed class LemonLdapServer : IAsyncDisposable
{
    public const string Secret = "the-client-secret";

    private readonly DirectoryInfo _folder;
    private readonly int _port = LoopbackPorts.Allocate();
    private readonly Process _shell;
    private int _clockOffsetSeconds;

    /// <param name="algorithm">The algorithm that signs ID tokens, such as RS256.</param>
    public LemonLdapServer(string algorithm)
    {
        Prerequisites.Require(Prerequisite.LemonLdap, Prerequisite.Shell);
        _folder = Directory.CreateTempSubdirectory("actors-lemonldap-");
        var script = Repository.PathOf("tests/System.Tests/Auth/lemonldap.sh");
        var command = $"sh '{script}' {_port} {OidcBrowser.ApiBaseUrl} {Secret} {algorithm} >log 2>&1";
        _shell = Process.Start(
            new ProcessStartInfo("sh", ["-c", command])
            {
                WorkingDirectory = _folder.FullName,
                UseShellExecute = false,
                RedirectStandardInput = true,
            }
        )!;
    }

    public string Issuer => $"http://localhost:{_port}/";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public Task WaitUntilReadyAsync() =>
        new Shell(_folder.FullName).RunAsync(
            $"timeout 30 sh -c 'until curl -sf {Issuer}oauth2/jwks; do sleep 0.1; done' || {{ cat log; false; }}",
            Cancellation
        );

    public Task AdvanceClockAsync(int seconds)
    {
        _clockOffsetSeconds += seconds;
        var file = Path.Combine(_folder.FullName, "clock-offset");
        return File.WriteAllTextAsync(file, $"{_clockOffsetSeconds}", Cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        _shell.StandardInput.Close();
        await _shell.WaitForExitAsync(CancellationToken.None);
        _shell.Dispose();
        _folder.Delete(recursive: true);
    }
}
