using Actors.Http;
using Actors.Webhooks;

namespace Actors.Platform.Tests.Webhooks;

public sealed class WebhookSenderTests
{
    // The secret, ID, time, body and signature are the test vector of the Standard Webhooks libraries.
    private const string Secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    [Fact]
    public async Task Send_StandardWebhooksTestVector_ProducesTheExpectedSignature()
    {
        await using var receiver = await WebhookReceiver.StartAsync();

        Assert.Equal("204", await SendAsync(receiver.Url));

        var post = await receiver.WaitForNextWebhookAsync();
        Assert.Equal("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=", post.Signature);
        Assert.True(post.IsSignedWith(Secret));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(0, false)]
    public async Task Send_AfterTheSecretWasReplaced_AlsoSignsWithTheOldOneDuringTheOverlap(int hours, bool expected)
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        var previous = WebhookSender.CreateSecret();

        await SendAsync(receiver.Url, previous, hours);

        var post = await receiver.WaitForNextWebhookAsync();
        Assert.True(post.IsSignedWith(Secret));
        Assert.Equal(expected, post.IsSignedWith(previous));
    }

    [Theory]
    [InlineData("http://crm.internal", "307", 1)]
    [InlineData("https://crm.internal", "tls", 0)]
    [InlineData("http://127.0.0.2", "address", 0)]
    [InlineData("https://rebound.example.org", "address", 0)]
    public async Task Send_ToInternalAddresses_ReachesOnlyAllowedHosts_AndFollowsNoRedirect(
        string origin,
        string answer,
        int posts
    )
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        receiver.ResponseStatusCode = 307;

        Assert.Equal(answer, await SendAsync($"{origin}:{new Uri(receiver.Url).Port}/in"));
        Assert.Equal(posts, receiver.UnreadCount);
    }

    private static async Task<string> SendAsync(string url, string? previousSecret = null, int overlapHours = 0)
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(1614265330);
        var options = Options.Create(new WebhookOptions { InternalHosts = ["127.0.0.1", "CRM.internal"] });
        using var sender = new WebhookSender(
            new OutboundConnections(new(), new LoopbackNetwork()),
            options,
            new FakeTimeProvider(now)
        );
        var delivery = new WebhookDelivery(
            "msg_p5jXN8AQM9LWM0D4loKWxJek",
            "",
            now,
            """{"test": 2432232314}""",
            default,
            0,
            AttemptedAt: null,
            Answer: null
        );
        return (
            await sender.SendAsync(
                new("crm", "CRM", url, "", "", Secret, "")
                {
                    PreviousSecret = previousSecret,
                    PreviousSecretExpiresAt = now.AddHours(overlapHours),
                },
                delivery,
                TestContext.Current.CancellationToken
            )
        ).Answer;
    }

    private sealed class LoopbackNetwork : INetwork
    {
        public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
            Task.FromResult<IPAddress[]>([IPAddress.Loopback]);

        public ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken) =>
            new SocketNetwork().ConnectAsync(endPoint, cancellationToken);
    }
}
