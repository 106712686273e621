namespace Actors.Api.StaffConsole.Tallying.Events;

/// <summary>Reports how many sessions were added, and how many existed already.</summary>
internal static class AddedSessionsNotice
{
    public static void Show(ConsoleState state, int added, int existing) =>
        state.ShowNotice(Describe(state.PageLanguage, added, existing), isProblem: added == 0);

    private static string Describe(Language language, int added, int existing)
    {
        if (added == 0)
        {
            return existing == 1
                ? language.L("Nothing was added, because this session already exists.")
                : language.L("Nothing was added, because these sessions already exist.");
        }

        var summary = language.N("{count} session was added.", "{count} sessions were added.", added);
        if (existing == 0)
        {
            return summary;
        }

        var remark = language.N(
            "{count} session already existed and was not changed.",
            "{count} sessions already existed and were not changed.",
            existing
        );
        return $"{summary} {remark}";
    }
}
