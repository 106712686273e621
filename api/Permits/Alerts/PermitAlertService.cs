using System.Runtime.CompilerServices;

namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the operations on alerts.</summary>
internal sealed class PermitAlertService(
    IGrainFactory grains,
    AlertStore alerts,
    FailedPermitMails failedMails,
    DossierSearchStore dossiers,
    StaffAccountStore accounts,
    DossierLinkProvider linkProvider,
    WorkCalendar calendar,
    StaffActions actions,
    TimeProvider time
)
{
    public const int MaxCommentLength = 2_000;

    /// <summary>Returns a page of alerts. The default order is oldest first.</summary>
    public async Task<ListPage<AlertResponse>> SearchAlertsAsync(
        Caller caller,
        AlertSearch search,
        ListQuery query,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        ValidateCode(search.Code);
        await access.RecordReadAsync(PermitAudit.ViewAlerts);
        var page = await alerts.SearchAsync(search, query, time.GetUtcNow(), cancellationToken);
        var dossierLinks = await linkProvider.GetAsync(cancellationToken);
        var byKey = await dossiers.FindAsync(page.Items.Select(alert => alert.Key), cancellationToken);
        var hasMailFailed = await failedMails.ReadAsync(page.Items, cancellationToken);
        return page.Select(alert =>
            AlertResponse.From(alert, byKey.GetValueOrDefault(alert.Key), dossierLinks, language) with
            {
                MailFailed = hasMailFailed(alert),
            }
        );
    }

    /// <summary>Returns the address under which the caller can be an instructor, or null if it is unknown.</summary>
    /// <remarks>Single sign-on provides only a name, which is the address at some identity providers.</remarks>
    public async Task<string?> FindOwnAddressAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        var account = await accounts.FindAsync(caller.Id, cancellationToken);
        return account?.Email ?? (MailAddresses.IsValid(caller.Name) ? caller.Name : null);
    }

    /// <summary>Reads all alerts that are currently open, page by page.</summary>
    public async IAsyncEnumerable<ImmutableArray<PermitAlert>> OpenAlertsAsync(
        Caller caller,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, PermitScopes.Read).RecordReadAsync(PermitAudit.ViewAlerts);
        await foreach (var page in alerts.ReadPagesAsync(new AlertFilter(IsOpen: true), cancellationToken))
        {
            yield return page;
        }
    }

    /// <summary>Updates the handled flag, the comment or the snooze time of an alert.</summary>
    public Task<PermitAlert> ChangeAlertAsync(Caller caller, string key, int code, ChangeAlertRequest body) =>
        actions.RunAsync(
            caller,
            PermitAudit.ChangeAlert,
            PermitScopes.Write,
            DescribeChange(key, code, body),
            async () =>
            {
                if (
                    body.Comment is { } comment
                    && (comment.Length > MaxCommentLength || comment.Contains('\0', StringComparison.Ordinal))
                )
                {
                    throw ProblemException.ForField(
                        "comment",
                        Translatable(
                            "A comment can have at most {max} characters, and no NUL character.",
                            MaxCommentLength
                        )
                    );
                }

                var change = new ChangeAlert(
                    (AlertCode)code,
                    caller.Name,
                    body.Handled,
                    body.Comment,
                    body.SnoozedUntil
                );
                if (!DossierReader.IsValidKey(key) || !Enum.IsDefined(change.Code))
                {
                    throw new ProblemException(PermitProblems.AlertUnknown);
                }

                var alert = await grains.GetDossierGrain(key).ChangeAlertAsync(change);
                return alert ?? throw new ProblemException(PermitProblems.AlertUnknown);
            }
        );

    /// <summary>Deletes all alerts and their comments, and returns the number of alerts.</summary>
    public Task<int> DeleteAlertsAsync(Caller caller, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PermitAudit.DeleteAlerts, PermitScopes.Admin, "alerts", async () =>
        {
            var count = 0;
            await foreach (var page in alerts.ReadPagesAsync(new AlertFilter(), cancellationToken))
            {
                string[] keys = [.. page.Select(alert => alert.Key).Distinct()];
                await FanOut.RunAndCountAsync(
                    keys,
                    FanOut.DefaultLimit,
                    async key =>
                    {
                        // Count the dossier's alerts and not the page's, because some of them can be on later pages.
                        var grain = grains.GetDossierGrain(key);
                        var dossier = await grain.GetAsync();
                        Interlocked.Add(ref count, dossier?.Alerts.Length ?? 0);
                        return await grain.DeleteAlertsAsync();
                    },
                    cancellationToken
                );
            }

            return count;
        });

    private static void ValidateCode(AlertCode? code)
    {
        if (code is { } given && !Enum.IsDefined(given))
        {
            var validCodes = string.Join(", ", Enum.GetValues<AlertCode>().Select(value => (int)value));
            throw ProblemException.ForField("code", Translatable("'code' must be one of {codes}.", validCodes));
        }
    }

    /// <summary>Describes an alert change for the audit log, without the text of the comment.</summary>
    private AuditDetails DescribeChange(string key, int code, ChangeAlertRequest body)
    {
        var handled = body.Handled switch
        {
            true => " " + AuditDetails.Words(TranslatableIn("audit subject", "handled")),
            false => " " + AuditDetails.Words(TranslatableIn("audit subject", "not handled")),
            null => AuditDetails.None,
        };
        var comment = body.Comment is null
            ? AuditDetails.None
            : " " + AuditDetails.Words(TranslatableIn("audit subject", "comment"));
        var snooze = body.SnoozedUntil switch
        {
            null => AuditDetails.None,
            { } until when until > time.GetUtcNow() => " "
                + AuditDetails.Words(TranslatableIn("audit subject", "snoozed"))
                + " "
                + AuditWords.Until
                + $" {calendar.GetLocalDate(until):yyyy-MM-dd}",
            _ => " " + AuditDetails.Words(TranslatableIn("audit subject", "woken")),
        };
        AuditDetails dossier = PermitAuditSubjects.Dossier(key);
        return dossier + $"/{code}" + handled + comment + snooze;
    }
}
