using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Tallying.Privacy;

/// <summary>Reports the sign-ups that an unconfirmed loss of data has paused, and leads to the lost tickets.</summary>
internal sealed class DataLossStatusCheck(SignUpPageStore signUpPages, LostTicketStore lostTickets, TimeProvider time)
    : StatusCheck(order: 205, TallyingProduct.Module)
{
    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        if (stored.Epoch is not { } epoch)
        {
            return stored;
        }

        var published = epoch.Loss is { IsUnconfirmed: true }
            ? await signUpPages.ListPublicAsync(cancellationToken)
            : [];
        var status = new DataLossStatus(
            published.Any(page => !IsOver(page)),
            await lostTickets.HasAnyAsync(campaigns: null, cancellationToken)
        );
        return stored with { Epoch = epoch.With(status) };
    }

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (stored.Epoch is not { Loss.IsUnconfirmed: true } epoch)
        {
            yield break;
        }

        var (isSignUpPaused, hasLostTickets) = epoch.Get<DataLossStatus>();
        if (isSignUpPaused)
        {
            yield return Findings.Create(
                TallyingSubjects.SignUps,
                Error,
                Translatable("Sign-up is paused, because the places of lost tickets could be given away again."),
                Translatable("Add the lost tickets again. Then confirm the loss on the status page.")
            );
        }

        if (hasLostTickets)
        {
            yield return Findings.Create(
                TallyingSubjects.LostTickets,
                Warning,
                Translatable("Some people hold a ticket that was lost in a restore. Doors do not know it."),
                Translatable("Add these people again, and send them their new tickets."),
                LostTicketService.PagePath
            );
        }
    }

    private bool IsOver(SignUpEvent page) =>
        page.Details is { } details
        && EventHours.IsOver(EntryRules.CreateDefault(details.TimeZone) with { Event = details }, time.GetUtcNow());
}

/// <summary>What a loss of data means for events, as a part of <see cref="EpochStatus"/>.</summary>
/// <param name="IsSignUpPaused">Whether an event that is not over has a published sign-up page.</param>
/// <param name="HasLostTickets">Whether <c>GET /api/lost-tickets</c> lists any.</param>
internal sealed record DataLossStatus(bool IsSignUpPaused, bool HasLostTickets);
