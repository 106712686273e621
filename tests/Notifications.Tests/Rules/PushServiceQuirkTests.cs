using Microsoft.AspNetCore.Http;

namespace Actors.Notifications.Tests.Rules;

/// <summary>Tests the sender against behaviour that was reported from real push services and browsers.</summary>
public sealed class PushServiceQuirkTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(0, "no-cache")]
    [InlineData(10, null)]
    public async Task Send_AnyTtl_HasAMatchingCachePolicy(int ttl, string? policy)
    {
        await using var harness = await PushSenderHarness.StartAsync();

        await harness.SendAsync(harness.CreateMessageForNewDevice() with { TtlSeconds = ttl });

        var push = await harness.Service.WaitForNextMessageAsync(Cancellation);
        Assert.Equal(policy, push.Headers.GetValueOrDefault("x-wns-cache-policy"));
    }

    [Fact]
    public async Task Send_InParallelForTheFirstTime_SharesOneVapidToken()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        var messages = Enumerable.Range(0, 32).Select(_ => harness.CreateMessageForNewDevice()).ToList();

        await Task.WhenAll(messages.Select(message => Task.Run(() => harness.SendAsync(message), Cancellation)));

        var tokens = new HashSet<string>(StringComparer.Ordinal);
        for (var i = 0; i < messages.Count; i++)
        {
            tokens.Add((await harness.Service.WaitForNextMessageAsync(Cancellation)).Headers["authorization"]);
        }

        Assert.Single(tokens);
    }

    [Theory]
    [InlineData("https://permanently-removed.invalid/fcm/send/abc")]
    [InlineData("https://Permanently-Removed.INVALID./fcm/send/abc")]
    [InlineData("https://other.invalid:8443/abc")]
    public async Task Send_ToAStoredPlaceholderEndpoint_EndsTheSubscription(string endpoint)
    {
        await using var harness = await PushSenderHarness.StartAsync();

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice() with { Endpoint = new Uri(endpoint) });

        Assert.Equal(PushAnswerKind.Gone, result.Kind);
        Assert.Empty(harness.Network.ResolvedHosts);
    }

    [Theory]
    [InlineData("""{"reason":"BadJwtToken"}""", "BadJwtToken")]
    [InlineData("""{"code":400,"errno":110,"error":"Bad Request","message":"Invalid TTL"}""", "Invalid TTL")]
    [InlineData("""{"error":{"code":400,"message":"Invalid key"}}""", "Invalid key")]
    [InlineData("<HTML><BODY><H1>Unauthorized</H1>\n<p>Error&nbsp;400</p></BODY></HTML>", "Unauthorized Error 400")]
    [InlineData("first\r\nsecond\0\u001b\u202ethird\n", "first second third")]
    [InlineData("No https://push.example.org/secret here", "No … here")]
    [InlineData("Bad token eyJ0eXAiOiJKV1QiLCJhbGciOiJFUzI1NiJ9.e30.c2ln", "Bad token …")]
    [InlineData("", null)]
    public async Task Send_RefusedWithABody_KeepsOneSafeLine(string body, string? reason)
    {
        await using var harness = await PushSenderHarness.StartAsync();
        harness.Service.OnRequest = (_, response) =>
        {
            response.StatusCode = StatusCodes.Status400BadRequest;
            return response.WriteAsync(body, response.HttpContext.RequestAborted);
        };

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice());

        Assert.Equal((PushAnswerKind.Wrong, reason), (result.Kind, result.Reason));
    }

    [Fact]
    public async Task Send_RefusedByWindows_KeepsTheReasonFromTheHeader()
    {
        const string Reason = "Ttl value conflicts with X-WNS-Cache-Policy.";
        await using var harness = await PushSenderHarness.StartAsync();
        harness.Service.OnRequest = (_, response) =>
        {
            response.StatusCode = StatusCodes.Status400BadRequest;
            response.Headers["X-WNS-STATUS"] = "dropped";
            response.Headers["X-WNS-ERROR-DESCRIPTION"] = Reason;
            return Task.CompletedTask;
        };

        Assert.Equal(Reason, (await harness.SendAsync(harness.CreateMessageForNewDevice())).Reason);
    }

    [Fact]
    public async Task Send_RefusedWithAnEndlessBody_KeepsItsStart()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        harness.Service.OnRequest = static async (_, response) =>
        {
            response.StatusCode = StatusCodes.Status410Gone;
            while (!response.HttpContext.RequestAborted.IsCancellationRequested)
            {
                await response.WriteAsync("gone for good ", response.HttpContext.RequestAborted);
            }
        };

        var result = await harness.SendAsync(harness.CreateMessageForNewDevice());

        Assert.Equal((PushAnswerKind.Gone, RefusalReason.MaxLength), (result.Kind, result.Reason!.Length));
    }

    [Theory]
    [InlineData("mailto:it@example.org", "mailto:it@example.org")]
    [InlineData("mailto: it@example.org", "mailto:it@example.org")]
    [InlineData(" MAILTO: <it@example.org>\n", "mailto:it@example.org")]
    [InlineData("mailto:it@example.org?subject=Push", "mailto:it@example.org")]
    [InlineData("https://example.org/contact ", "https://example.org/contact")]
    [InlineData("mailto:", null)]
    [InlineData("mailto:example.org", null)]
    [InlineData("mailto:%20it@example.org", null)]
    [InlineData("mailto:IT team@example.org", null)]
    [InlineData("mailto:IT <it@example.org>", null)]
    [InlineData("mailto://it@example.org", null)]
    [InlineData("mailto:mailto:it@example.org", null)]
    [InlineData("mailto:a@example.org,b@example.org", null)]
    [InlineData("https://example.org/contact us", null)]
    [InlineData("https://user:password@example.org/", null)]
    public void Subject_WithStrayCharacters_IsRepairedOrStopsTheStart(string subject, string? sent)
    {
        Assert.Equal(sent, VapidSubject.Normalise(subject));
        Assert.Equal(
            sent is null,
            new PushOptions { Subject = subject }
                .Validate()
                .Any()
        );
    }
}
