namespace Actors.Privacy;

/// <summary>The retention rules for staff accounts. Active accounts are kept.</summary>
public static class StaffRetention
{
    public static RetentionRule DeactivatedAccounts { get; } =
        new(
            "staff-accounts",
            Translatable("Deactivated staff accounts"),
            Translatable("The account is deleted with its passkeys. The period starts when it is deactivated."),
            TimeSpan.FromDays(180)
        );

    public static RetentionRule Invitations { get; } =
        new(
            "staff-invitations",
            Translatable("Unanswered staff invitations"),
            Translatable("The name and email address are deleted. The period starts with the last invitation."),
            TimeSpan.FromDays(30)
        );
}
