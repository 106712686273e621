using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>
/// A Redis server without persistence, on a free loopback port. It stops when this object is disposed or the test
/// process exits.
/// </summary>
public sealed class RedisServer : IAsyncDisposable
{
    /// <summary>
    /// A script that runs Redis until standard input closes. That happens even if the test process is killed.
    /// </summary>
    private const string RunUntilInputClosesScript =
        """redis-server --bind 127.0.0.1 --port "$0" --save '' >/dev/null & cat >/dev/null; kill $!; wait""";

    private readonly int _port = LoopbackPorts.Allocate();
    private readonly Process _shell;

    private RedisServer()
    {
        var start = new ProcessStartInfo(
            "sh",
            ["-c", RunUntilInputClosesScript, _port.ToString(CultureInfo.InvariantCulture)]
        )
        {
            WorkingDirectory = Path.GetTempPath(),
            UseShellExecute = false,
            RedirectStandardInput = true,
        };
        _shell = Process.Start(start)!;
    }

    /// <summary>The value for <c>ConnectionStrings:Redis</c>.</summary>
    public string ConnectionString => $"127.0.0.1:{_port}";

    /// <summary>Starts a server and waits until it responds to PING.</summary>
    public static async Task<RedisServer> StartAsync(CancellationToken cancellationToken)
    {
        Prerequisites.Require(Prerequisite.Redis);
        var server = new RedisServer();
        try
        {
            await new Shell().RunAsync(
                $"timeout 60 sh -c 'until redis-cli -p {server._port} ping; do sleep 0.05; done'",
                cancellationToken
            );
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs a command with <c>redis-cli</c> and returns the lines of its reply.</summary>
    public async Task<string[]> ExecuteAsync(string command, CancellationToken cancellationToken)
    {
        var reply = await new Shell().RunAsync($"redis-cli -p {_port} --raw {command}", cancellationToken);
        return reply.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    public async ValueTask DisposeAsync()
    {
        _shell.StandardInput.Close();
        await _shell.WaitForExitAsync();
        _shell.Dispose();
    }
}
