using System.Diagnostics;
using StackExchange.Redis;

namespace Actors.SystemKit;

/// <summary>
/// A Redis server without persistence, on a free loopback port. It stops when this object is disposed or the test
/// process exits.
/// </summary>
public sealed class RedisServer : IAsyncDisposable
{
    /// <summary>The key of the hash in which Orleans keeps the membership of a cluster with the default ID.</summary>
    public const string MembershipKey = "actors/members/actors";

    /// <summary>
    /// A script that runs Redis until standard input closes. That happens even if the test process is killed.
    /// </summary>
    private const string RunUntilInputClosesScript =
        """redis-server --bind 127.0.0.1 --port "$0" --save '' >/dev/null & cat >/dev/null; kill $!; wait""";

    private static readonly TimeSpan s_maxHeartbeatAge = TimeSpan.FromSeconds(15);

    private readonly int _port = LoopbackPorts.Allocate();
    private Process? _shell;
    private ConnectionMultiplexer? _connection;

    private RedisServer() { }

    /// <summary>The value for <c>ConnectionStrings:Redis</c>.</summary>
    public string ConnectionString => $"127.0.0.1:{_port}";

    /// <summary>The running server's keys.</summary>
    public IDatabase Database => _connection!.GetDatabase();

    /// <summary>Starts a server and waits until it responds to PING.</summary>
    public static async Task<RedisServer> StartAsync(CancellationToken cancellationToken)
    {
        Prerequisites.Require(Prerequisite.Redis);
        var server = new RedisServer();
        try
        {
            await server.StartAgainAsync(cancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts the stopped server on the same port. It is empty.</summary>
    public async Task StartAgainAsync(CancellationToken cancellationToken)
    {
        string[] arguments = ["-c", RunUntilInputClosesScript, _port.ToString(CultureInfo.InvariantCulture)];
        _shell = Process.Start(
            new ProcessStartInfo("sh", arguments)
            {
                WorkingDirectory = Path.GetTempPath(),
                UseShellExecute = false,
                RedirectStandardInput = true,
            }
        );
        await new Shell().RunAsync(
            $"timeout 60 sh -c 'until redis-cli -p {_port} ping; do sleep 0.05; done'",
            cancellationToken
        );
        _connection = await ConnectionMultiplexer.ConnectAsync(
            $"{ConnectionString},connectTimeout=60000,asyncTimeout=60000"
        );
    }

    public async Task StopAsync()
    {
        if (_connection is not null)
        {
            await _connection.DisposeAsync();
            _connection = null;
        }

        if (_shell is not null)
        {
            _shell.StandardInput.Close();
            await _shell.WaitForExitAsync();
            _shell.Dispose();
            _shell = null;
        }
    }

    /// <summary>Reads the membership table, without dead silos.</summary>
    public async Task<ImmutableArray<ClusterMemberRow>> GetMembersAsync()
    {
        var fields = await Database.HashGetAllAsync(MembershipKey);
        var members = fields.Where(field => field.Name != "Version").Select(ParseMember);
        return [.. members.Where(member => member.Status is not SiloStatus.Dead).OrderBy(member => member.Id)];
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    private static ClusterMemberRow ParseMember(HashEntry field)
    {
        // The name has the form S127.0.0.1:11111:123456, and ends with the generation.
        var name = field.Name.ToString();
        var colon = name.LastIndexOf(':');
        var entry = JsonNode.Parse(field.Value.ToString())!;
        return new ClusterMemberRow(
            name[1..colon],
            int.Parse(name.AsSpan(colon + 1), CultureInfo.InvariantCulture),
            Enum.Parse<SiloStatus>(entry["Status"]!.ToString()),
            TimeProvider.System.GetUtcNow() - (DateTimeOffset)entry["IAmAliveTime"]! < s_maxHeartbeatAge
        );
    }
}
