namespace Actors.Tallying.Sources;

/// <summary>Decides what a mailbox may add to its places. Only its owner may learn the result.</summary>
internal static class OwnerRules
{
    /// <summary>Returns the claim without the places that the mailbox already has, or why it gets none.</summary>
    /// <param name="owned">The mailbox's other upcoming places, booked or awaited.</param>
    public static PlaceAssessment Apply(PlaceClaim claim, List<OwnedPlace> owned, SignUpSettings settings)
    {
        if (IsBlocked(claim, owned))
        {
            return new(claim, ConfirmSignUpStatus.Blocked);
        }

        var names = claim.ListNames();
        var comparable = owned.FindAll(place => IsForSameOccasion(place, claim, settings));
        var repeated = comparable.Find(place => place.Name.Length > 0 && names.Exists(place.HasName));
        if (repeated is not null)
        {
            // Nameless companions are taken for the same people only if they come with the same person.
            RemoveOwnedNames(names, comparable);
            if (names.Count == 0)
            {
                return new(
                    claim,
                    repeated.IsFromSignUp ? ConfirmSignUpStatus.AlreadySignedUp : ConfirmSignUpStatus.HasTicket
                );
            }
        }

        // In an event with sessions, a pass takes no place.
        var hasSessions = claim.SessionId is not null;
        var total = names.Count + owned.Count(place => !hasSessions || place.SessionId is not null);
        return !claim.IsConfirmed() && total > settings.GetUpcomingLimit(hasSessions)
            ? new(claim, ConfirmSignUpStatus.LimitReached)
            : new(claim.WithNames(names) with { Places = names.Count }, Refusal: null);
    }

    /// <summary>Another name evades no block, except on tickets of other sources: shops block unpaid ones.</summary>
    private static bool IsBlocked(PlaceClaim claim, List<OwnedPlace> owned) =>
        owned.Exists(place => place.IsBlocked && (place.IsFromSignUp || claim.ListNames().Exists(place.HasName)));

    /// <summary>Two types on the form can be two days or two activities, so one person can have both.</summary>
    private static bool IsForSameOccasion(OwnedPlace place, PlaceClaim claim, SignUpSettings settings) =>
        place.SessionId == claim.SessionId
        && (place.TicketType == claim.TicketType || settings.Types.All(type => type.Id != place.TicketType));

    private static void RemoveOwnedNames(List<string> names, List<OwnedPlace> owned)
    {
        foreach (var place in owned)
        {
            if (names.Find(place.HasName) is { } name)
            {
                names.Remove(name);
            }
        }
    }
}
