namespace Actors.Notifications.Tests.Grains;

public sealed class DeliveryRulesTests
{
    private static readonly DateTimeOffset s_now = new(2026, 1, 5, 8, 0, 0, TimeSpan.Zero);
    private static readonly PushOptions s_options = new();

    [Theory]
    [InlineData(PushAnswerKind.Accepted, 201, DeliveryState.Sent)]
    [InlineData(PushAnswerKind.Gone, 410, DeliveryState.Gone)]
    [InlineData(PushAnswerKind.Wrong, 400, DeliveryState.Failed)]
    [InlineData(PushAnswerKind.Forbidden, 0, DeliveryState.Failed)]
    [InlineData(PushAnswerKind.Refused, 403, DeliveryState.Retrying)]
    [InlineData(PushAnswerKind.Retry, 503, DeliveryState.Retrying)]
    public void GetResult_PushResponse_MapsToADeliveryState(PushAnswerKind kind, int status, DeliveryState expected)
    {
        var result = GetResultForResponse(new PushResponse(kind, status, RetryAfter: null, Detail: null), attempts: 0);

        Assert.Equal(
            (expected, status, kind is not PushAnswerKind.Forbidden),
            (result.State, result.Status, result.WasAttempted)
        );
    }

    [Theory]
    [InlineData(0, 0.0, "00:00:07.5")]
    [InlineData(0, 1.0, "00:00:15")]
    [InlineData(1, 1.0, "00:00:30")]
    [InlineData(5, 0.0, "00:04:00")]
    [InlineData(8, 1.0, "01:00:00")]
    [InlineData(500, 1.0, "01:00:00")]
    public void GetResult_TransientFailure_BacksOffExponentiallyUpToAnHour(int attempts, double random, string wait) =>
        Assert.Equal(
            s_now + TimeSpan.Parse(wait, CultureInfo.InvariantCulture),
            GetResultForResponse(CreateBusyResponse(retryAfter: null), attempts, random).RetryAt
        );

    [Theory]
    [InlineData(PushAnswerKind.Retry, 1)]
    [InlineData(PushAnswerKind.Refused, 60)]
    public void GetResult_UrgentMessage_WaitsAtMostAMinuteForTheService(PushAnswerKind kind, int minutes)
    {
        var content = NotificationContentCodec.Encode(CreateContent(ttl: 86_400) with { Urgency = Urgency.High });
        var due = new DueDelivery(CreateDelivery(s_now), content, Attempts: 20, s_now);

        var result = DeliveryRules.GetAttemptResult(due, new(kind, Status: 0), s_options, s_now, random: 1);

        Assert.Equal(s_now.AddMinutes(minutes), result.RetryAt);
    }

    [Fact]
    public void GetResult_WithRetryAfter_PostponesTheDelivery_OrExpiresItIfTooLate()
    {
        Assert.Equal(
            s_now.AddHours(2),
            GetResultForResponse(CreateBusyResponse(TimeSpan.FromHours(2)), attempts: 0).RetryAt
        );
        Assert.Equal(
            DeliveryState.Expired,
            GetResultForResponse(CreateBusyResponse(TimeSpan.FromHours(24)), attempts: 0).State
        );
    }

    [Theory]
    [InlineData(3_600, 0, null, 3_600)]
    [InlineData(3_600, 600, null, 3_000)]
    [InlineData(600, 3_600, null, 1)]
    [InlineData(0, 30, null, 0)]
    [InlineData(3_600, 0, 60, 60)]
    public void TtlSeconds_ReturnsTheRemainingLifetime(int ttl, int waited, int? validFor, int expected)
    {
        var content = CreateContent(ttl) with { ValidTo = validFor is { } seconds ? s_now.AddSeconds(seconds) : null };

        Assert.Equal(
            expected,
            DeliveryRules.GetTtlSeconds(content, CreateDelivery(queued: s_now.AddSeconds(-waited)), s_now)
        );
    }

    [Fact]
    public void CircuitBreaker_AfterFiveFailures_BacksOffUntilThePushServiceResponds()
    {
        var (health, now, pauses) = (new PushServiceCircuitBreaker(), s_now, new List<double>());
        for (var i = 0; i < 11; i++)
        {
            Assert.Equal(i == 4, health.RecordResponse($"device-{i}", CreateBusyResponse(retryAfter: null), now));
            pauses.Add(Math.Max(0, (health.PausedUntil - now).TotalSeconds));
            now = health.PausedUntil > now ? health.PausedUntil : now;
        }

        Assert.Equal([0, 0, 0, 0, 1, 2, 4, 8, 15, 15, 15], pauses);
        Assert.True(health.IsDown);
        health.RecordResponse(
            "device-0",
            new PushResponse(PushAnswerKind.Gone, 410, RetryAfter: null, Detail: null),
            now
        );
        Assert.False(health.IsDown);
    }

    [Fact]
    public void CircuitBreaker_OneDeviceKeepsFailing_LeavesTheServiceAvailable()
    {
        var health = new PushServiceCircuitBreaker();

        for (var i = 0; i < 10; i++)
        {
            health.RecordResponse("device", CreateBusyResponse(retryAfter: null), s_now);
        }

        Assert.Equal((false, default), (health.IsDown, health.PausedUntil));
    }

    [Fact]
    public void CircuitBreaker_TwoDevicesThrottledForADay_PausesTheOthersForAnHour()
    {
        var health = new PushServiceCircuitBreaker();

        health.RecordResponse("one", CreateBusyResponse(TimeSpan.FromDays(1)), s_now);
        health.RecordResponse("two", CreateBusyResponse(TimeSpan.FromDays(1)), s_now);

        Assert.Equal((s_now.AddHours(1), s_now.AddDays(1)), (health.PausedUntil, health.GetDevicePausedUntil("one")));
    }

    [Fact]
    public void CircuitBreaker_AfterRecovery_StillHonorsRetryAfter()
    {
        var health = new PushServiceCircuitBreaker();
        health.Pause(s_now.AddMinutes(5));

        health.MarkAvailable();

        Assert.Equal(s_now.AddMinutes(5), health.PausedUntil);
    }

    private static PushResponse CreateBusyResponse(TimeSpan? retryAfter) =>
        new(PushAnswerKind.Retry, 503, retryAfter, Detail: null);

    private static DeliveryResult GetResultForResponse(PushResponse answer, int attempts, double random = 0.5) =>
        DeliveryRules.GetAttemptResult(
            new DueDelivery(CreateDelivery(s_now), ReadOnlyMemory<byte>.Empty, attempts, s_now),
            answer,
            s_options,
            s_now,
            random
        );

    private static QueuedDelivery CreateDelivery(DateTimeOffset queued) =>
        new(
            "n",
            "ada",
            "device",
            "n",
            DeliveryPriority.Direct,
            new PushTarget(
                new PushQueueKey("https://push.example.org", 0),
                "https://push.example.org/1",
                ReadOnlyMemory<byte>.Empty,
                ReadOnlyMemory<byte>.Empty
            ),
            queued,
            queued,
            queued.AddHours(24)
        );

    private static NotificationContent CreateContent(int ttl) =>
        new(
            "permits",
            "Ready",
            "",
            Url: null,
            Icon: null,
            Image: null,
            Locale: null,
            [],
            ttl,
            Urgency.Normal,
            Topic: null,
            ValidFrom: null,
            ValidTo: null
        );
}
