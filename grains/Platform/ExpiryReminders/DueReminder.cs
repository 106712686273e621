namespace Actors;

/// <summary>The reminder that a record needs, unless its holder has already had one.</summary>
/// <param name="DueDay">See <see cref="ExpiryReminderRules.GetDueDay"/>.</param>
public sealed record DueReminder(string Key, DateOnly LastDay, DateOnly DueDay, string Address);
