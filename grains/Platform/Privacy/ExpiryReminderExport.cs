namespace Actors.Privacy;

/// <summary>Describes reminders in the export of a person's data.</summary>
public static class ExpiryReminderExport
{
    public static PersonalDataSection CreateSection(IEnumerable<ExpiryReminder> reminders) =>
        new("reminders", Translatable("Email reminders"), [.. reminders.Select(Describe)]);

    private static PersonalDataField[] Describe(ExpiryReminder reminder) =>
        [
            new("createdOn", Translatable("Created on"), reminder.Day),
            new("isSent", Translatable("Email sent"), reminder.State is ExpiryReminderState.Sent),
        ];
}
