namespace Actors.Api.Tallying.Sources;

/// <summary>A sign-up as the owner of its address sees it.</summary>
public sealed record OwnSignUp(SignUp SignUp, EventSession? Session)
{
    public IReadOnlyList<IssuedTicket> Tickets { get; init; } = [];

    public bool HasBlockedTicket { get; init; }

    /// <summary>Its position in the waiting list, or zero if it is not waiting.</summary>
    public int Position { get; init; }

    /// <summary>What confirming it would do, or null if it is confirmed.</summary>
    public SignUpOutlook? Outlook { get; init; }

    /// <summary>Whether no more offers are made for its session or type.</summary>
    public bool IsClosed { get; init; }

    /// <summary>Whether it waits in vain. Sign-up can still be open, for this session or for others.</summary>
    public bool IsOnClosedList => IsClosed && SignUp.State is SignUpState.Waiting or SignUpState.Offered;

    /// <summary>Whether confirming can succeed, now or once places are free again.</summary>
    public bool CanBeConfirmed =>
        Outlook?.Status
            is ConfirmSignUpStatus.Booked
                or ConfirmSignUpStatus.Waiting
                or ConfirmSignUpStatus.Full
                or ConfirmSignUpStatus.Paused;

    public bool IsEmpty => SignUp.State == SignUpState.Booked && Tickets.Count == 0 && !HasBlockedTicket;
}
