namespace Actors.Tallying;

/// <summary>
/// Owns an event's places: its sign-up settings, holds, waiting list and offers. The key is the campaign's slug. The
/// caller checks that the campaign exists, and verifies secret links.
/// </summary>
[Alias("actors.tallying.sign-up")]
public interface ISignUpGrain : IGrainWithStringKey
{
    /// <summary>Saves the settings. A higher limit serves the waiting list, and a lower one cancels nothing.</summary>
    /// <param name="site">The base URL of the organiser's request, for emails if Public:Url is not set.</param>
    [Alias("save-settings"), Idempotent]
    Task<SaveSignUpStatus> SaveSettingsAsync(SignUpSettings settings, string site);

    /// <summary>Sets the opening and closing times for the event's new dates, and keeps the other settings.</summary>
    [Alias("follow-move"), Idempotent]
    Task FollowMoveAsync(SignUpTimes times);

    /// <summary>Returns the places as they would be with other settings, including the resulting offers.</summary>
    [Alias("preview"), Idempotent]
    Task<SignUpPlaces> PreviewAsync(SignUpSettings settings);

    /// <summary>Returns the places of sessions as they would be with another limit, including the offers.</summary>
    [Alias("preview-resize"), Idempotent]
    Task<ImmutableDictionary<Guid, SignUpPlaces>> PreviewResizeAsync(ImmutableArray<Guid> sessions, int? places);

    /// <summary>Returns the places from memory. Changes by staff can take five seconds to show.</summary>
    /// <remarks>With sessions, it adds up their holds, offers and waiting lists, and counts no tickets.</remarks>
    [Alias("get-places"), Idempotent]
    Task<SignUpPlaces> GetPlacesAsync();

    /// <summary>Returns the exact places of sessions. Unknown IDs are left out.</summary>
    [Alias("get-session-places"), Idempotent]
    Task<ImmutableDictionary<Guid, SignUpPlaces>> GetSessionPlacesAsync(ImmutableArray<Guid> sessions);

    /// <summary>Deletes the holds, waiting list and offers of a session, or all for null. It sends no email.</summary>
    [Alias("close"), Idempotent]
    Task CloseAsync(Guid? session);

    /// <summary>Books a party that is waiting or has an offer, even if that exceeds a limit.</summary>
    /// <returns>
    /// Booked, for the names that have no place yet; Blocked, HasTicket or AlreadySignedUp, as for a confirmation;
    /// Closed if its session or type is over; Expired if it is not waiting.
    /// </returns>
    [Alias("give-place"), Idempotent]
    Task<ConfirmSignUpStatus> GivePlaceAsync(Guid signUp);

    /// <summary>Does everything that is due, as the grain does each minute, and returns the exact places.</summary>
    [Alias("refresh"), Idempotent]
    Task<SignUpPlaces> RefreshAsync();

    /// <summary>Stores an unconfirmed sign-up, holds its places if it can, and requests the email.</summary>
    [Alias("submit"), Idempotent]
    Task<SubmitSignUpStatus> SubmitAsync(SubmitSignUp command);

    /// <summary>Tells the address's owner what confirming would do, and ends the holds that cannot succeed.</summary>
    [Alias("review"), Idempotent]
    Task<ImmutableArray<SignUpOutlook>> ReviewAsync(Guid id);

    /// <summary>Returns the sign-ups of a form that have no hold, and would now join a waiting list.</summary>
    [Alias("list-waiting-only"), Idempotent]
    Task<ImmutableArray<Guid>> ListWaitingOnlyAsync(Guid form);

    /// <summary>Replaces a form's answers to the current questions. Returns false if they are not valid.</summary>
    /// <param name="disclosed">As in <see cref="SubmitSignUp.Disclosed"/>.</param>
    [Alias("change-answers"), Idempotent]
    Task<bool> ChangeAnswersAsync(Guid id, ImmutableArray<string> answers, ImmutableArray<int> disclosed);

    /// <summary>Discloses the stored answers to a question, although their forms named no audience.</summary>
    [Alias("disclose-answers"), Idempotent]
    Task DiscloseAnswersAsync(string question);

    /// <summary>Accepts a sign-up's offer, or else confirms all sessions of its form.</summary>
    /// <returns>Booked if any session is booked, or else Waiting if any waits, or else a refusal.</returns>
    [Alias("confirm"), Idempotent]
    Task<ConfirmSignUpStatus> ConfirmAsync(Guid id);

    /// <summary>Deletes a sign-up that has no tickets: drops a hold, leaves the list or declines an offer.</summary>
    /// <returns>False if it has tickets, and therefore stays.</returns>
    [Alias("withdraw"), Idempotent]
    Task<bool> WithdrawAsync(Guid id);

    /// <summary>Revokes one ticket for its attendee, and offers the place to the waiting list.</summary>
    [Alias("cancel-ticket"), Idempotent]
    Task<CancelTicketStatus> CancelTicketAsync(Guid certificate);

    /// <summary>Moves tickets to another session for their attendee, and offers the freed places.</summary>
    /// <remarks>Once the new places are taken, the change is completed even after a crash.</remarks>
    [Alias("change-date"), Idempotent]
    Task<ChangeDateStatus> ChangeDateAsync(ChangeDate command);

    /// <summary>Emails an address its tickets again, if it has any. The caller does not learn whether it has.</summary>
    [Alias("resend-tickets"), Idempotent]
    Task ResendTicketsAsync(string email, string? language);

    /// <summary>Emails a new link, once, if this replacement of a lost ticket has ended a sign-up's links.</summary>
    [Alias("send-new-link"), Idempotent]
    Task SendNewLinkAsync(Guid replacement);
}
