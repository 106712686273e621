namespace Actors.Privacy;

/// <summary>Registers the erasure and retention of staff accounts.</summary>
internal static class StaffServiceCollectionExtensions
{
    public static IServiceCollection AddStaffPrivacy(this IServiceCollection services) =>
        services
            .AddSingleton<IPersonalDataHandler, StaffAccountHandler>()
            .AddSingleton(StaffRetention.DeactivatedAccounts)
            .AddSingleton(StaffRetention.Invitations);
}
