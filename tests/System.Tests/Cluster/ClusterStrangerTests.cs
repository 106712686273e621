using System.Buffers.Binary;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Npgsql;

namespace Actors.SystemTests.Cluster;

/// <summary>
/// Tests that unauthorised connections to a busy silo's ports receive no data and do not disturb the silo.
/// </summary>
[Collection(ClusterFixture.CollectionName)]
public sealed class ClusterStrangerTests(ClusterFixture fixture)
{
    private const int ConnectionCount = 40;

    /// <summary>The message that Orleans logs when a silo cannot reach the others.</summary>
    private const string SilosUnreachableLogText = "Failed to get ping responses";
    private static readonly TimeSpan s_delayBetweenBytes = TimeSpan.FromMilliseconds(100);

    private ProcessCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task UnauthorisedConnections_ToASiloUnderLoad_ReceiveNothingAndNoRequestFails()
    {
        await using var run = await FaultRun.StartAsync(Cluster, TestContext.Current.CancellationToken);
        var members = await Cluster.GetMembersAsync(run.Cancellation);

        // The first check is slow, because it waits for idle connections to time out. Run the other two meanwhile.
        var connections = AssertConnectionsReceiveNothingAsync(run.Cancellation);
        await AssertSiloWithDuplicateAddressExitsAsync(run, members);
        await AssertSiloWithWrongCertificateCannotJoinAsync(run, members);
        await connections;

        await run.AssertRecoveredAsync();
        run.AssertNoRequestFailed();
        Assert.Equal(
            members.Select(member => member.Generation),
            (await Cluster.GetMembersAsync(run.Cancellation)).Select(member => member.Generation)
        );
    }

    /// <summary>
    /// A restarted silo must reject connections that were meant for its previous process. The TLS server name tells
    /// which process is meant: it contains the Orleans generation, which changes at each restart. Without this check,
    /// Orleans would accept the connection and close it later, losing the calls in flight.
    /// </summary>
    [Fact]
    public async Task Connection_ForAnEarlierSiloGeneration_IsRejected()
    {
        var cancel = TestContext.Current.CancellationToken;
        var silo = Cluster.Silos[0];
        var generation = (await Cluster.GetMembersAsync(cancel)).Single(member => member.Id == silo.Name).Generation;
        using var certificate = await ReadClusterCertificateAsync(cancel);

        using var current = await ConnectWithTlsAsync(
            silo.ListenEndpoints[0],
            certificate,
            $"{generation}.actors",
            cancel
        );
        Assert.True(current.IsMutuallyAuthenticated);
        var refusal = await Record.ExceptionAsync(() =>
            ConnectWithTlsAsync(silo.ListenEndpoints[0], certificate, $"{generation - 1}.actors", cancel)
        );
        Assert.True(
            refusal is IOException or AuthenticationException,
            $"Expected a failed handshake, but got: {refusal}"
        );
    }

    [Fact]
    public async Task Connection_FromASiloToAGateway_IsRejected()
    {
        var cancel = TestContext.Current.CancellationToken;
        var gateway = Cluster.Silos[0].ListenEndpoints[1];
        using var certificate = await ReadClusterCertificateAsync(cancel);

        using var fromApi = await ConnectWithTlsAsync(gateway, certificate, "gateway.actors", cancel);
        var refusal = await Record.ExceptionAsync(() => ConnectWithTlsAsync(gateway, certificate, "actors", cancel));

        Assert.True(fromApi.IsMutuallyAuthenticated);
        Assert.True(
            refusal is IOException or AuthenticationException,
            $"Expected a failed handshake, but got: {refusal}"
        );
    }

    private async Task AssertConnectionsReceiveNothingAsync(CancellationToken cancellationToken)
    {
        var random = new Random(1);
        var huge = new byte[64];
        BinaryPrimitives.WriteInt32LittleEndian(huge, int.MaxValue);
        var ports = Cluster.Silos[0].ListenEndpoints;

        var received = await Task.WhenAll([
            .. Enumerable
                .Range(0, ConnectionCount)
                .Select(i =>
                    SendAndReceiveAsync(ports[i % ports.Length], CreateRandomBytes(random), cancellationToken)
                ),
            .. ports.Select(port => SendAndReceiveAsync(port, huge, cancellationToken)),
            .. ports.Select(port => SendAndReceiveAsync(port, [], cancellationToken)),
            .. ports.Select(port => TrickleBytesAsync(port, cancellationToken)),
        ]);

        Assert.All(received, count => Assert.Equal(0, count));
    }

    private async Task AssertSiloWithDuplicateAddressExitsAsync(FaultRun run, ImmutableArray<ClusterMemberRow> members)
    {
        await using var second = SiloProcess.Start(Cluster.DatabaseConnectionString, Cluster.Silos[0].Arguments);

        Assert.NotEqual(0, await second.WaitForExitAsync(run.Cancellation));
        Assert.Contains("address already in use", second.Output, StringComparison.OrdinalIgnoreCase);
        await run.WaitForAcknowledgedScansAsync();
        Assert.Equal(
            members.Select(member => member.Generation),
            (await Cluster.GetMembersAsync(run.Cancellation)).Select(member => member.Generation)
        );
    }

    private async Task AssertSiloWithWrongCertificateCannotJoinAsync(
        FaultRun run,
        ImmutableArray<ClusterMemberRow> members
    )
    {
        var file = Path.GetTempFileName();
        using (var key = ECDsa.Create(ECCurve.NamedCurves.nistP256))
        using (
            var own = new CertificateRequest("CN=actors", key, HashAlgorithmName.SHA256).CreateSelfSigned(
                DateTimeOffset.UnixEpoch,
                DateTimeOffset.MaxValue.AddYears(-1)
            )
        )
        {
            await File.WriteAllTextAsync(
                file,
                own.ExportCertificatePem() + "\n" + key.ExportPkcs8PrivateKeyPem(),
                run.Cancellation
            );
        }

        await using (var stranger = SiloProcess.Start(Cluster.DatabaseConnectionString, "--Cluster:Certificate", file))
        {
            await stranger.WaitForOutputAsync(SilosUnreachableLogText).WaitAsync(run.Cancellation);
            await run.WaitForAcknowledgedScansAsync();
            var now = await Cluster.GetMembersAsync(run.Cancellation);
            Assert.All(members, member =>
                Assert.Contains(now, other =>
                    other.Generation == member.Generation && other.Status is SiloStatus.Active
                )
            );
            Assert.Equal(members.Length, now.Count(member => member.Status is SiloStatus.Active));
        }

        File.Delete(file);
    }

    private async Task<X509Certificate2> ReadClusterCertificateAsync(CancellationToken cancellationToken)
    {
        await using var source = NpgsqlDataSource.Create(Cluster.DatabaseConnectionString);
        await using var read = source.CreateCommand("SELECT value FROM setting WHERE name = 'cluster-certificate'");
        return X509CertificateLoader.LoadPkcs12(
            (byte[])(await read.ExecuteScalarAsync(cancellationToken))!,
            password: null
        );
    }

    /// <summary>Opens a TLS connection, authenticating with the cluster's certificate.</summary>
    private static async Task<SslStream> ConnectWithTlsAsync(
        IPEndPoint silo,
        X509Certificate2 certificate,
        string name,
        CancellationToken cancellationToken
    )
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(silo, cancellationToken);
        var tls = new SslStream(new NetworkStream(socket, ownsSocket: true));
        try
        {
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = name,
                ClientCertificates = [certificate],
                RemoteCertificateValidationCallback = (_, shown, _, _) => certificate.Equals(shown),
            };
            await tls.AuthenticateAsClientAsync(options, cancellationToken);
            return tls;
        }
        catch
        {
            await tls.DisposeAsync();
            throw;
        }
    }

    private static byte[] CreateRandomBytes(Random random)
    {
        var bytes = new byte[random.Next(1, 5000)];
        random.NextBytes(bytes);
        return bytes;
    }

    private static async Task<int> SendAndReceiveAsync(
        IPEndPoint port,
        byte[] bytes,
        CancellationToken cancellationToken
    )
    {
        using var stranger = await ConnectAsync(port, cancellationToken);
        try
        {
            await stranger.SendAsync(bytes, cancellationToken);
            return await stranger.ReceiveAsync(new byte[1], cancellationToken);
        }
        catch (SocketException)
        {
            return 0;
        }
    }

    // Sends one byte at a time, too slowly to complete a message, until the silo responds or disconnects. Returns the
    // number of bytes received.
    private static async Task<int> TrickleBytesAsync(IPEndPoint port, CancellationToken cancellationToken)
    {
        using var stranger = await ConnectAsync(port, cancellationToken);
        var response = stranger.ReceiveAsync(new byte[1], cancellationToken).AsTask();
        try
        {
            while (!response.IsCompleted)
            {
                await stranger.SendAsync(new byte[] { 1 }, cancellationToken);
                await Task.WhenAny(response, Task.Delay(s_delayBetweenBytes, TimeProvider.System, cancellationToken));
            }

            return await response;
        }
        catch (SocketException)
        {
            return 0;
        }
    }

    private static async Task<Socket> ConnectAsync(IPEndPoint port, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(port, cancellationToken);
        return socket;
    }
}
