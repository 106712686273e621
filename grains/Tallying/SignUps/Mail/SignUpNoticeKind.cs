namespace Actors.Tallying;

/// <summary>What a <see cref="SignUpNotice"/> says.</summary>
internal enum SignUpNoticeKind
{
    Confirmation,
    AlreadySignedUp,
    Waiting,
    Offer,
}
