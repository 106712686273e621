namespace Actors.Api.StaffConsole.Tallying.Attendees;

/// <summary>The result of a bulk action, with the sentences that describe it in the user's language.</summary>
public sealed record AttendeeBulkReport(BulkActionResult Result, string Summary)
{
    internal static AttendeeBulkReport Create(BulkActionKind kind, BulkActionResult result, Language language)
    {
        var (done, unchanged) = kind switch
        {
            BulkActionKind.CheckIn => (
                language.N("{count} attendee checked in.", "{count} attendees checked in.", result.Done),
                language.N("{count} was already checked in.", "{count} were already checked in.", result.Unchanged)
            ),
            BulkActionKind.CheckOut => (
                language.N("{count} attendee checked out.", "{count} attendees checked out.", result.Done),
                language.N("{count} was not checked in.", "{count} were not checked in.", result.Unchanged)
            ),
            BulkActionKind.ClearStay => (
                language.N("{count} stay cleared.", "{count} stays cleared.", result.Done),
                language.N(
                    "{count} attendee had nothing to clear.",
                    "{count} attendees had nothing to clear.",
                    result.Unchanged
                )
            ),
            BulkActionKind.ChangeType => (
                language.N("{count} ticket changed.", "{count} tickets changed.", result.Done),
                language.N("{count} already had this type.", "{count} already had this type.", result.Unchanged)
            ),
            BulkActionKind.ChangeValidity => (
                language.N("{count} ticket changed.", "{count} tickets changed.", result.Done),
                language.N("{count} kept its validity.", "{count} kept their validity.", result.Unchanged)
            ),
            BulkActionKind.ChangeSession => (
                language.N("{count} ticket changed.", "{count} tickets changed.", result.Done),
                language.N("{count} needed no change.", "{count} needed no change.", result.Unchanged)
            ),
            BulkActionKind.Block => (
                language.N("{count} ticket blocked.", "{count} tickets blocked.", result.Done),
                language.N("{count} was already blocked.", "{count} were already blocked.", result.Unchanged)
            ),
            BulkActionKind.Unblock => (
                language.N("{count} ticket unblocked.", "{count} tickets unblocked.", result.Done),
                language.N("{count} was not blocked.", "{count} were not blocked.", result.Unchanged)
            ),
            BulkActionKind.Revoke => (
                language.N("{count} ticket revoked.", "{count} tickets revoked.", result.Done),
                ""
            ),
            BulkActionKind.Delete => (
                language.N("{count} attendee deleted.", "{count} attendees deleted.", result.Done),
                ""
            ),
            _ => (language.N("{count} ticket changed.", "{count} tickets changed.", result.Done), ""),
        };
        return Create(result, done, unchanged, language);
    }

    internal static AttendeeBulkReport CreateForResend(BulkActionResult result, Language language) =>
        Create(
            result,
            language.N("{count} ticket queued for sending.", "{count} tickets queued for sending.", result.Done),
            language.N("{count} was already queued.", "{count} were already queued.", result.Unchanged),
            language
        );

    private static AttendeeBulkReport Create(BulkActionResult result, string done, string unchanged, Language language)
    {
        List<string> sentences = [done];
        if (result.Unchanged > 0 && unchanged.Length > 0)
        {
            sentences.Add(unchanged);
        }

        if (result.Refused > 0)
        {
            sentences.Add(language.N("{count} needs your attention.", "{count} need your attention.", result.Refused));
        }

        return new(result, string.Join(' ', sentences));
    }
}
