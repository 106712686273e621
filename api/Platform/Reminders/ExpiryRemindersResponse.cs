namespace Actors.Api;

/// <summary>The settings of reminders.</summary>
/// <param name="Due">How many emails the next daily run sends if reminders are on.</param>
public sealed record ExpiryRemindersResponse(bool IsEnabled, string Instructions, long Due);
