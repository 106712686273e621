namespace Actors.Meetings;

/// <summary>The names of outcomes, for programs and for people.</summary>
public static class OutcomeNames
{
    public static string GetCode(this MeetingOutcome outcome) => JsonNamingPolicy.CamelCase.ConvertName($"{outcome}");

    public static string GetKebabName(this MeetingOutcome outcome) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName($"{outcome}");

    public static LocalizableText GetLabel(this MeetingOutcome outcome) =>
        outcome switch
        {
            MeetingOutcome.Held => TranslatableIn("meeting outcome", "Held"),
            MeetingOutcome.CouldNotConnect => TranslatableIn("meeting outcome", "Could not connect"),
            MeetingOutcome.Cancelled => TranslatableIn("meeting", "Cancelled"),
            MeetingOutcome.MissedEachOther => TranslatableIn("meeting outcome", "Missed each other"),
            MeetingOutcome.HostDidNotCome => TranslatableIn("meeting outcome", "Host did not come"),
            MeetingOutcome.GuestDidNotCome => TranslatableIn("meeting outcome", "Guest did not come"),
            MeetingOutcome.NoOneCame => TranslatableIn("meeting outcome", "No one came"),
            _ => TranslatableIn("meeting outcome", "Outcome unknown"),
        };
}
