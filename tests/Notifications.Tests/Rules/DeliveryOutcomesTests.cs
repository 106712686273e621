using Actors.Notifications.Tests.Stores;

namespace Actors.Notifications.Tests.Rules;

/// <summary>Tests what staff read about a delivery that quiet hours have held. It expires a day after noon.</summary>
public sealed class DeliveryOutcomesTests
{
    private static readonly QueuedDelivery s_delivery = Sample.CreateDelivery("m", "phone");

    [Theory]
    [InlineData(10, PushFate.Expired)]
    [InlineData(30, PushFate.ExpiredInQuietHours)]
    public void GetDeviceOutcomes_AfterTheExpiry_BlamesOnlyQuietHoursThatOutlastedIt(int quietHours, PushFate expected)
    {
        var held = s_delivery with { DueAt = Hold(quietHours).RetryAt };
        var restartedAt = Sample.Noon.AddDays(2);

        var expired = DeliveryRules.GetResultWithoutAttempt(held, restartedAt, pausedUntil: default, restartedAt)!;

        Assert.Equal(expected, Describe(expired).Fate);
    }

    [Fact]
    public void GetDeviceOutcomes_WhileHeld_IsNotExpiredAndPromisesOnlyATimeBeforeTheExpiry()
    {
        Assert.Equal(new("Phone", PushFate.QuietHours, Sample.Noon.AddHours(10)), Describe(Hold(quietHours: 10)));
        Assert.Equal(new("Phone", PushFate.QuietHours, At: null), Describe(Hold(quietHours: 30)));
    }

    [Theory]
    [InlineData(DeliveryState.Pending)]
    [InlineData(DeliveryState.Expired)]
    public void GetDeviceOutcomes_StoppedAndHeldUntilTheExpiry_IsStopped(DeliveryState state)
    {
        var result = Hold(quietHours: 30) with { State = state };

        Assert.Equal(new("Phone", PushFate.Stopped), Describe(result, isStopped: true));
    }

    [Fact]
    public void GetDeviceOutcomes_MutedOrReplacedWhileWaiting_DoesNotAdviseSendingItAgain()
    {
        var muted = DeliveryRules.GetResultWithoutAttempt(
            s_delivery,
            wantedFrom: null,
            pausedUntil: default,
            Sample.Noon
        )!;

        Assert.Equal(new("Phone", PushFate.Muted), Describe(muted));
        Assert.Equal(new("Phone", PushFate.Replaced), Describe(muted with { Reason = ExpiryReasons.Replaced }));
    }

    private static DeliveryResult Hold(int quietHours) =>
        DeliveryRules.GetResultWithoutAttempt(
            s_delivery,
            Sample.Noon.AddHours(quietHours),
            pausedUntil: default,
            Sample.Noon
        )!;

    private static DevicePushOutcome Describe(DeliveryResult result, bool isStopped = false)
    {
        var info = new DeliveryInfo(
            "m",
            "ada",
            "phone",
            result.State,
            Attempts: 0,
            null,
            null,
            Shown: null,
            result.Reason
        );
        var details = new DeliveryDetails(info, result.RetryAt, s_delivery.ExpiresAt);
        return Assert.Single(
            DeliveryOutcomes.GetDeviceOutcomes([new("phone", "Phone")], [details], readAt: null, result.At, isStopped)
        );
    }
}
