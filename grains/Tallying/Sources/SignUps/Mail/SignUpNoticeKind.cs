namespace Actors.Tallying.Sources;

/// <summary>What a <see cref="SignUpNotice"/> says.</summary>
internal enum SignUpNoticeKind
{
    Confirmation,
    AlreadySignedUp,
    Waiting,
    Offer,
}
