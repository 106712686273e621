namespace Actors;

/// <summary>Registers and removes the Orleans reminders that complete interrupted work.</summary>
public static class ReminderExtensions
{
    /// <summary>How soon an Orleans reminder fires again after a failure. Orleans' minimum is one minute.</summary>
    public static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    public static Task RegisterRetryReminderAsync(this Grain grain, string name) =>
        grain.RegisterOrUpdateReminder(name, RetryInterval, RetryInterval);

    public static async Task UnregisterReminderIfExistsAsync(this Grain grain, string name)
    {
        if (await grain.GetReminder(name) is { } reminder)
        {
            await grain.UnregisterReminder(reminder);
        }
    }
}
