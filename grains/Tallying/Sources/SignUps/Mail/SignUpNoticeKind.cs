namespace Actors.Tallying.Sources;

/// <summary>What a <see cref="SignUpNotice"/> says.</summary>
internal enum SignUpNoticeKind
{
    Confirmation,
    Waiting,
    Offer,
    CalledOff,
    NewLink,
}
