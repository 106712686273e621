namespace Actors.Platform.Tests.Architecture;

/// <summary>Work cannot resume without a reminder, so a hand-written protocol shows as a grain that has one.</summary>
public sealed class DurableWorkTests
{
    private static readonly string[] s_grainsWithOwnReminders =
    [
        // Expiry and notifications are due at set times. Pending emails are stored in the same write as the meeting.
        "MeetingGrain",
        // The reminder is the expiry of the code.
        "PairingGrain",
        // It polls for as long as the shop is connected.
        "ShopGrain",
        // Holds and offers expire for as long as sign-up is open.
        "SignUpGrain",
    ];

    [Fact]
    public void GrainWithAReminder_UnlessListedWithAReason_DerivesFromDurableWorkGrain()
    {
        var receivers = ProductAssemblies
            .Types.Where(type =>
                type is { IsClass: true, IsAbstract: false } && type.IsAssignableTo(typeof(IRemindable))
            )
            .Select(type => type.GetInterfaceMap(typeof(IRemindable)).TargetMethods[0].DeclaringType!.Name)
            .Except([typeof(DurableWorkGrain<>).Name], StringComparer.Ordinal);

        Assert.Equal(s_grainsWithOwnReminders, receivers.Order(StringComparer.Ordinal));
    }
}
