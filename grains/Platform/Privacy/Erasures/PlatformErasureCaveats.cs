namespace Actors.Privacy;

/// <summary>What an erasure cannot reach, whichever modules are hosted.</summary>
public static class PlatformErasureCaveats
{
    public static IReadOnlyList<ErasureCaveat> All { get; } =
    [
        new(
            Order: 20,
            Translatable(
                "Emails, notifications, webhook events and exports that have left Actors stay with their "
                    + "recipients."
            )
        ),
        new(
            Order: 30,
            Translatable(
                "Other systems keep their own data, such as the source of the dossiers and BigBlueButton’s "
                    + "chats and logs."
            )
        ),
        new(
            Order: 50,
            Translatable("Backups made before the erasure keep the data until they expire or you delete them.")
        ),
        new(Order: 55, Translatable("The data that a restore has replaced stays on the server for seven days.")),
        new(
            Order: 60,
            Translatable(
                "PostgreSQL keeps deleted rows in its files and its write-ahead log until it reuses the " + "space."
            )
        ),
    ];
}
