using System.Net.Sockets;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;

namespace Actors.Notifications.Tests.Rules;

public sealed class PushSenderTests(ReferencePushDecryptor reader) : IClassFixture<ReferencePushDecryptor>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(200)]
    [InlineData(255)]
    [InlineData(256)]
    [InlineData(2_743)]
    [InlineData(2_744)]
    [InlineData(3_992)]
    [InlineData(3_993)]
    public async Task Send_AnyPayloadLength_IsDecryptedByAnIndependentImplementation(int length)
    {
        await using var harness = await PushSenderHarness.StartAsync();
        var device = harness.Service.Subscribe();
        // The payload is printable because the test double reads it as text.
        var payload = RandomNumberGenerator.GetItems("abcdefghijklmnopqrstuvwxyz0123456789"u8, length);

        var result = await harness.SendAsync(
            new PushMessage(
                device.Endpoint,
                device.P256dh,
                device.Auth,
                payload,
                TtlSeconds: 0,
                Urgency: null,
                Topic: null
            )
        );

        Assert.Equal(new PushResponse(PushAnswerKind.Accepted, Status: 201, RetryAfter: null, Detail: null), result);
        var push = await harness.Service.WaitForNextMessageAsync(Cancellation);
        Assert.Equal(payload, await reader.DecryptAsync(device, push.Body, Cancellation));
        var otherDevice = harness.Service.Subscribe();
        await Assert.ThrowsAsync<InvalidDataException>(() => reader.DecryptAsync(otherDevice, push.Body, Cancellation));
    }

    [Fact]
    public async Task Send_SetsTheStandardHeaders()
    {
        await using var harness = await PushSenderHarness.StartAsync();

        await harness.SendAsync(
            harness.CreateMessageForNewDevice() with
            {
                TtlSeconds = 2_419_200,
                Urgency = "high",
                Topic = "Ab-_0123456789Ab-_0123456789Ab-_",
            }
        );

        var push = await harness.Service.WaitForNextMessageAsync(Cancellation);
        Assert.Equal("2419200", push.Headers["ttl"]);
        Assert.Equal("high", push.Headers["urgency"]);
        Assert.Equal("Ab-_0123456789Ab-_0123456789Ab-_", push.Headers["topic"]);
        Assert.Equal("aes128gcm", push.Headers["content-encoding"]);
        Assert.Equal("application/octet-stream", push.Headers["content-type"]);
        Assert.Equal(
            (await harness.Keys.GetAsync(Cancellation)).PublicKey,
            VapidHeader
                .ParseAndValidate(
                    push.Headers["authorization"],
                    harness.Service.Origin,
                    TimeProvider.System.GetUtcNow()
                )
                .Key
        );
        Assert.Equal(
            ["authorization", "content-encoding", "content-length", "content-type", "host", "topic", "ttl", "urgency"],
            push.Headers.Keys.Order(StringComparer.Ordinal)
        );
        Assert.Empty(harness.Service.RejectionReasons);
    }

    [Fact]
    public async Task Send_WithoutUrgencyAndTopic_OmitsThoseHeaders()
    {
        await using var harness = await PushSenderHarness.StartAsync();

        await harness.SendAsync(harness.CreateMessageForNewDevice());

        var push = await harness.Service.WaitForNextMessageAsync(Cancellation);
        Assert.DoesNotContain(push.Headers.Keys, name => name is "urgency" or "topic");
    }

    [Theory]
    [InlineData(200, PushAnswerKind.Accepted)]
    [InlineData(201, PushAnswerKind.Accepted)]
    [InlineData(202, PushAnswerKind.Accepted)]
    [InlineData(204, PushAnswerKind.Accepted)]
    [InlineData(300, PushAnswerKind.Wrong)]
    [InlineData(304, PushAnswerKind.Wrong)]
    [InlineData(400, PushAnswerKind.Wrong)]
    [InlineData(401, PushAnswerKind.Refused)]
    [InlineData(402, PushAnswerKind.Wrong)]
    [InlineData(403, PushAnswerKind.Refused)]
    [InlineData(404, PushAnswerKind.Gone)]
    [InlineData(405, PushAnswerKind.Wrong)]
    [InlineData(406, PushAnswerKind.Retry)]
    [InlineData(408, PushAnswerKind.Retry)]
    [InlineData(410, PushAnswerKind.Gone)]
    [InlineData(413, PushAnswerKind.Wrong)]
    [InlineData(425, PushAnswerKind.Retry)]
    [InlineData(429, PushAnswerKind.Retry)]
    [InlineData(499, PushAnswerKind.Wrong)]
    [InlineData(500, PushAnswerKind.Retry)]
    [InlineData(501, PushAnswerKind.Retry)]
    [InlineData(502, PushAnswerKind.Retry)]
    [InlineData(503, PushAnswerKind.Retry)]
    [InlineData(504, PushAnswerKind.Retry)]
    [InlineData(507, PushAnswerKind.Retry)]
    [InlineData(599, PushAnswerKind.Retry)]
    public async Task Send_EveryStatus_IsClassified(int status, PushAnswerKind kind)
    {
        await using var harness = await PushSenderHarness.StartAsync();
        harness.RespondWith(status);

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice());

        Assert.Equal((kind, kind is PushAnswerKind.Accepted ? 201 : status), (result.Kind, result.Status));
        Assert.Equal(1, harness.Service.RequestCount);
    }

    [Fact]
    public async Task Send_ToARemovedSubscription_ReturnsGone()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        var device = harness.Service.Subscribe();
        harness.Service.Unsubscribe(device);

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice() with { Endpoint = device.Endpoint });

        Assert.Equal((PushAnswerKind.Gone, 410), (result.Kind, result.Status));
    }

    [Theory]
    [InlineData("120", 120)]
    [InlineData("0", 0)]
    [InlineData("86400", 86_400)]
    [InlineData("86401", 86_400)]
    [InlineData("2147483647", 86_400)]
    [InlineData("Mon, 05 Jan 2026 08:01:30 GMT", 90)]
    [InlineData("Monday, 05-Jan-26 08:01:30 GMT", 90)]
    [InlineData("Mon, 05 Jan 2026 07:00:00 GMT", 0)]
    [InlineData("Tue, 05 Jan 2027 08:00:00 GMT", 86_400)]
    [InlineData("-5", null)]
    [InlineData("soon", null)]
    [InlineData("", null)]
    [InlineData("99999999999999999999999", null)]
    [InlineData(null, null)]
    public async Task Send_RetryAfterHeader_ReturnsTheDelay(string? header, int? seconds)
    {
        await using var harness = await PushSenderHarness.StartAsync();
        harness.RespondWith(429, header);
        var limited = await harness.SendAsync(harness.CreateMessageForNewDevice());
        harness.RespondWith(503, header);
        var down = await harness.SendAsync(harness.CreateMessageForNewDevice());

        var expected = seconds is { } known ? TimeSpan.FromSeconds(known) : (TimeSpan?)null;
        Assert.Equal((PushAnswerKind.Retry, expected), (limited.Kind, limited.RetryAfter));
        Assert.Equal((PushAnswerKind.Retry, expected), (down.Kind, down.RetryAfter));
    }

    [Theory]
    [InlineData(301)]
    [InlineData(302)]
    [InlineData(303)]
    [InlineData(307)]
    [InlineData(308)]
    public async Task Send_ToAServiceThatRedirects_DoesNotFollow(int status)
    {
        await using var harness = await PushSenderHarness.StartAsync();
        await using var inside = await PushServiceDouble.StartAsync();
        harness.RespondWith(status, location: inside.Subscribe().Endpoint.AbsoluteUri);

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice());

        Assert.Equal(
            (PushAnswerKind.Wrong, status, "a redirect is not followed"),
            (result.Kind, result.Status, result.Detail)
        );
        Assert.Equal(0, inside.RequestCount);
    }

    [Fact]
    public async Task Send_NoResponse_TimesOutAfterTenSeconds()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        var requestReceived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        harness.Service.OnRequest = async (_, response) =>
        {
            requestReceived.SetResult();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, response.HttpContext.RequestAborted);
        };

        var sending = harness.SendAsync(harness.CreateMessageForNewDevice());
        await requestReceived.Task.WaitAsync(Cancellation);
        harness.Time.Advance(TimeSpan.FromMilliseconds(9_999));
        Assert.False(sending.IsCompleted);
        harness.Time.Advance(TimeSpan.FromMilliseconds(1));

        Assert.Equal(
            new PushResponse(
                PushAnswerKind.Retry,
                Status: 0,
                RetryAfter: null,
                "no response within 10 seconds",
                "timeout"
            ),
            await sending
        );
    }

    [Fact]
    public async Task Send_ConnectionAborted_ReturnsRetry()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        harness.Service.OnRequest = (_, response) =>
        {
            response.HttpContext.Abort();
            return Task.CompletedTask;
        };

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice());

        Assert.Equal((PushAnswerKind.Retry, 0), (result.Kind, result.Status));
        Assert.Equal(1, harness.Service.RequestCount);
    }

    [Fact]
    public async Task Send_EndlessResponseBody_DoesNotReadIt()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        harness.Service.OnRequest = static async (_, response) =>
        {
            response.StatusCode = StatusCodes.Status202Accepted;
            while (!response.HttpContext.RequestAborted.IsCancellationRequested)
            {
                await response.WriteAsync(new string('x', 4_096));
            }
        };

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice());

        Assert.Equal(PushAnswerKind.Accepted, result.Kind);
        harness.RespondWith(201);
        Assert.Equal(PushAnswerKind.Accepted, (await harness.SendAsync(harness.CreateMessageForNewDevice())).Kind);
    }

    [Fact]
    public async Task Send_ConnectionRefused_ReturnsRetry()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        var message = harness.CreateMessageForNewDevice();
        await harness.Service.KillAsync();

        // The loopback address now refuses the connection.
        var result = await harness.SendAsync(message);

        Assert.Equal((PushAnswerKind.Retry, 0, "ConnectionError"), (result.Kind, result.Status, result.Detail));
        await harness.Service.StartAgainAsync();
        Assert.Equal(PushAnswerKind.Accepted, (await harness.SendAsync(message)).Kind);
    }

    [Fact]
    public async Task Send_UnknownHost_ReturnsRetry()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        harness.Network.Resolve = static _ => throw new SocketException((int)SocketError.HostNotFound);

        var result = await harness.SendAsync(
            harness.CreateMessageForNewDevice() with
            {
                Endpoint = new Uri("https://nowhere.example.test/push/secret"),
            }
        );

        Assert.Equal((PushAnswerKind.Retry, 0), (result.Kind, result.Status));
        Assert.DoesNotContain("nowhere", result.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Send_NonHttpResponse_ReturnsRetry()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        var speaking = SpeakAsync();

        var result = await harness.SendAsync(
            harness.CreateMessageForNewDevice() with
            {
                Endpoint = new Uri(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}/push/secret")),
            }
        );

        Assert.Equal((PushAnswerKind.Retry, 0), (result.Kind, result.Status));
        Assert.DoesNotContain("secret", result.Detail, StringComparison.Ordinal);
        await speaking;

        async Task SpeakAsync()
        {
            using var client = await listener.AcceptTcpClientAsync(Cancellation);
            var stream = client.GetStream();
            await stream.WriteAsync("SSH-2.0-OpenSSH_9.9\r\n"u8.ToArray(), Cancellation);
            while (await stream.ReadAsync(new byte[4_096], Cancellation) > 0) { }
        }
    }

    [Fact]
    public async Task Send_AlreadyCanceled_Throws()
    {
        await using var harness = await PushSenderHarness.StartAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            harness.Sender.SendAsync(harness.CreateMessageForNewDevice(), new CancellationToken(canceled: true))
        );

        Assert.Equal(0, harness.Service.RequestCount);
    }

    [Fact]
    public async Task Send_CanceledDuringTheRequest_Throws()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        using var stop = new CancellationTokenSource();
        harness.Service.OnRequest = async (_, response) =>
        {
            await stop.CancelAsync();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, response.HttpContext.RequestAborted);
        };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            harness.Sender.SendAsync(harness.CreateMessageForNewDevice(), stop.Token)
        );
    }

    [Fact]
    public async Task Send_InvalidKeysOrOversizedPayload_FailsWithoutARequest()
    {
        await using var harness = await PushSenderHarness.StartAsync();

        Assert.Equal(
            (PushAnswerKind.Wrong, 0),
            GetKindAndStatus(
                await harness.SendAsync(harness.CreateMessageForNewDevice() with { P256dh = new byte[65] })
            )
        );
        Assert.Equal(
            (PushAnswerKind.Wrong, 0),
            GetKindAndStatus(await harness.SendAsync(harness.CreateMessageForNewDevice() with { Auth = new byte[15] }))
        );
        Assert.Equal(
            (PushAnswerKind.Wrong, 0),
            GetKindAndStatus(await harness.SendAsync(harness.CreateMessageForNewDevice(new string('x', 3_994))))
        );

        Assert.Equal(0, harness.Service.RequestCount);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(255)]
    public async Task Send_WellFormedKeyThatIsNotOnTheCurve_FailsWithoutARequest(byte coordinateByte)
    {
        await using var harness = await PushSenderHarness.StartAsync();
        byte[] key = [EcPoints.UncompressedPrefix, .. Enumerable.Repeat(coordinateByte, EcPoints.EncodedLength - 1)];

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice() with { P256dh = key });

        Assert.Equal((PushAnswerKind.Wrong, 0), GetKindAndStatus(result));
        Assert.Equal(0, harness.Service.RequestCount);
    }

    [Theory]
    [InlineData("ftp://127.0.0.1/x")]
    [InlineData("http://user@127.0.0.1/x")]
    [InlineData("/x")]
    public async Task Send_InvalidEndpoint_IsForbidden(string endpoint)
    {
        await using var harness = await PushSenderHarness.StartAsync();

        var result = await harness.SendAsync(
            harness.CreateMessageForNewDevice() with
            {
                Endpoint = new Uri(endpoint, UriKind.RelativeOrAbsolute),
            }
        );

        Assert.Equal(PushAnswerKind.Forbidden, result.Kind);
        Assert.Empty(harness.Network.ConnectionAttempts);
    }

    [Fact]
    public async Task Send_PrivateEndpointsDisabled_IsForbidden()
    {
        await using var harness = await PushSenderHarness.StartAsync(allowPrivate: false);

        Assert.Equal(PushAnswerKind.Forbidden, (await harness.SendAsync(harness.CreateMessageForNewDevice())).Kind);

        Assert.Empty(harness.Network.ConnectionAttempts);
        Assert.Equal(0, harness.Service.RequestCount);
    }

    [Fact]
    public async Task Send_HostResolvesToPrivateAddresses_FailsLikeAnUnknownHost()
    {
        await using var harness = await PushSenderHarness.StartAsync(PushTransport.Tls, allowPrivate: false);
        harness.Network.Resolve = static _ =>
            [IPAddress.Loopback, IPAddress.Parse("10.0.0.1"), IPAddress.Parse("fe80::1")];

        var inside = await harness.SendAsync(harness.CreateMessageForNewDevice());
        harness.Network.Resolve = static _ => throw new SocketException((int)SocketError.HostNotFound);

        Assert.Equal(await harness.SendAsync(harness.CreateMessageForNewDevice()), inside);
        Assert.Empty(harness.Network.ConnectionAttempts);
        Assert.Equal(0, harness.Service.RequestCount);
    }

    [Fact]
    public async Task Send_DnsRebinding_ConnectsToTheValidatedAddress()
    {
        await using var harness = await PushSenderHarness.StartAsync(PushTransport.Tls, allowPrivate: false);
        var validated = IPAddress.Parse("93.184.215.14");
        harness.Network.Resolve = _ => harness.Network.ResolvedHosts.Count == 1 ? [validated] : [IPAddress.Loopback];

        Assert.Equal(PushAnswerKind.Accepted, (await harness.SendAsync(harness.CreateMessageForNewDevice())).Kind);

        Assert.Equal([new IPEndPoint(validated, harness.Service.Port)], harness.Network.ConnectionAttempts);
        Assert.Equal([PushServiceDouble.Host], harness.Network.ResolvedHosts);
    }

    [Fact]
    public async Task Send_OverTls_UsesHttp2AndReusesConnections()
    {
        await using var harness = await PushSenderHarness.StartAsync(PushTransport.Tls);
        await harness.SendAsync(harness.CreateMessageForNewDevice());
        await harness.Service.WaitForNextMessageAsync(Cancellation);

        var results = await Task.WhenAll(
            Enumerable.Range(0, 50).Select(_ => harness.SendAsync(harness.CreateMessageForNewDevice()))
        );

        Assert.All(results, result => Assert.Equal(PushAnswerKind.Accepted, result.Kind));
        for (var i = 0; i < results.Length; i++)
        {
            Assert.Equal("HTTP/2", (await harness.Service.WaitForNextMessageAsync(Cancellation)).Protocol);
        }

        // Allow a few connections, because .NET may open more while the first is still connecting.
        Assert.InRange(harness.Network.ConnectionAttempts.Count, 1, 5);
        Assert.Empty(harness.Service.RejectionReasons);
    }

    [Theory]
    [InlineData(PushTransport.CleartextHttp1, "HTTP/1.1")]
    [InlineData(PushTransport.CleartextHttp2, "HTTP/2")]
    public async Task Send_WithoutTls_UsesHttp11UnlessConfiguredOtherwise(PushTransport transport, string protocol)
    {
        await using var harness = await PushSenderHarness.StartAsync(transport);

        Assert.Equal(PushAnswerKind.Accepted, (await harness.SendAsync(harness.CreateMessageForNewDevice())).Kind);

        Assert.Equal(protocol, (await harness.Service.WaitForNextMessageAsync(Cancellation)).Protocol);
    }

    [Fact]
    public async Task Send_UntrustedCertificate_ReturnsRetry()
    {
        await using var harness = await PushSenderHarness.StartAsync(PushTransport.Tls, trustsCertificate: false);

        Assert.Equal(
            new PushResponse(PushAnswerKind.Retry, Status: 0, RetryAfter: null, "SecureConnectionError", "tls"),
            await harness.SendAsync(harness.CreateMessageForNewDevice())
        );
        Assert.Equal(0, harness.Service.RequestCount);
    }

    [Theory]
    [InlineData(403, "proxy_refused")]
    [InlineData(407, "proxy_authentication")]
    public async Task Send_RefusedByTheProxy_RetriesWithTheReason(int status, string reason)
    {
        using var proxy = new InspectingProxy(status: status);
        await using var harness = await PushSenderHarness.StartAsync(proxy: proxy.HostAndPort);
        var message = harness.CreateMessageForNewDevice() with { Endpoint = new Uri("https://fcm.googleapis.com/a") };

        var result = await harness.SendAsync(message);

        Assert.Equal((PushAnswerKind.Retry, 0, reason), (result.Kind, result.Status, result.Reason));
    }

    [Fact]
    public async Task Send_CertificateNameMismatch_ReturnsRetry()
    {
        await using var harness = await PushSenderHarness.StartAsync(PushTransport.Tls);
        var message = harness.CreateMessageForNewDevice();

        var result = await harness.SendAsync(
            message with
            {
                Endpoint = new UriBuilder(message.Endpoint) { Host = "other.example.test" }.Uri,
            }
        );

        Assert.Equal((PushAnswerKind.Retry, "SecureConnectionError"), (result.Kind, result.Detail));
    }

    [Theory]
    [InlineData(401)]
    [InlineData(403)]
    public async Task Send_AfterADeviceRejectsTheVapidToken_RenewsItAtMostOnceAnHour(int status)
    {
        await using var harness = await PushSenderHarness.StartAsync();
        var first = await RejectAndGetNextTokenAsync();

        harness.Time.Advance(TimeSpan.FromMinutes(59));
        Assert.Equal(first, await RejectAndGetNextTokenAsync());

        harness.Time.Advance(TimeSpan.FromMinutes(1));
        var second = await RejectAndGetNextTokenAsync();
        Assert.NotEqual(first, second);
        Assert.Equal(second, await RejectAndGetNextTokenAsync());

        async Task<string> RejectAndGetNextTokenAsync()
        {
            harness.RespondWith(status);
            var refusal = await harness.SendAsync(harness.CreateMessageForNewDevice());
            Assert.Equal((PushAnswerKind.Refused, status), GetKindAndStatus(refusal));
            harness.RespondWith(201);
            await harness.SendAsync(harness.CreateMessageForNewDevice());
            return (await harness.Service.WaitForNextMessageAsync(Cancellation)).Headers["authorization"];
        }
    }

    private static (PushAnswerKind Kind, int Status) GetKindAndStatus(PushResponse result) =>
        (result.Kind, result.Status);
}
