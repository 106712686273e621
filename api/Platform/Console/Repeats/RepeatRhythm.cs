using Actors.Api.Repeats;

namespace Actors.Api.StaffConsole.Components;

/// <summary>Describes how often a series repeats, so that staff can tell several apart.</summary>
public static class RepeatRhythm
{
    /// <summary>Returns a text such as "Every week (Tue, Thu)", or null for a rule that the form cannot make.</summary>
    public static string? Describe(RepeatRule rule, Language language)
    {
        var weekday = rule.Start.DayOfWeek.ToString()[..2].ToUpperInvariant();
        var pattern = rule.GetPattern() switch
        {
            "FREQ=DAILY" => "FREQ=WEEKLY;BYDAY=SU,MO,TU,WE,TH,FR,SA",
            "FREQ=WEEKLY" or "FREQ=WEEKLY;INTERVAL=2" => $"{rule.GetPattern()};BYDAY={weekday}",
            var other => other,
        };
        var draft = RepeatDraft.Copy(rule with { Repeat = pattern }) with
        {
            FirstDay = DateOnly.FromDateTime(rule.GetShiftedStart()),
        };
        var names = draft
            .GetWeekdays()
            .OrderBy(day => day is DayOfWeek.Sunday)
            .ThenBy(day => day)
            .Select(language.Culture.DateTimeFormat.GetAbbreviatedDayName);
        return draft.Kind switch
        {
            RepeatKind.Once => null,
            RepeatKind.Daily or RepeatKind.MonthlyOnDate => GetName(draft.Kind, language),
            _ => $"{GetName(draft.Kind, language)} ({string.Join(", ", names)})",
        };
    }

    public static string GetName(RepeatKind kind, Language language) =>
        kind switch
        {
            RepeatKind.Once => language.L("Does not repeat"),
            RepeatKind.Daily => language.L("Every day"),
            RepeatKind.Weekly => language.L("Every week"),
            RepeatKind.EveryTwoWeeks => language.L("Every two weeks"),
            RepeatKind.MonthlyOnDate => language.L("Every month, on the same date"),
            RepeatKind.MonthlyOnWeekday => language.L("Every month, on the same weekday"),
            _ => language.L("Every month, on the last such weekday"),
        };
}
