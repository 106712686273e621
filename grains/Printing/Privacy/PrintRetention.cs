using Actors.Privacy;

namespace Actors.Printing;

/// <summary>The retention rules for printing.</summary>
public static class PrintRetention
{
    public static RetentionRule Files { get; } =
        new(
            "print-files",
            Translatable("Files to print"),
            Translatable(
                "A file is deleted this long after its upload, with its PIN, its jobs and the IP address of "
                    + "its sender. A change applies to new files."
            ),
            TimeSpan.FromDays(7)
        )
        {
            Setting = "Print:STORAGE_TIME",
            SettingUnit = TimeSpan.FromHours(1),
        };

    /// <remarks>The minimum keeps the current month, from which quotas are computed.</remarks>
    public static RetentionRule History { get; } =
        new(
            "print-history",
            Translatable("Print history"),
            Translatable(
                "After this period, a print is no longer linked to its member, and quota adjustments are "
                    + "deleted. The totals are kept."
            ),
            TimeSpan.FromDays(400)
        )
        {
            Minimum = TimeSpan.FromDays(32),
        };

    public static RetentionRule Members { get; } =
        new(
            "print-members",
            Translatable("Inactive print members"),
            Translatable(
                "A member is erased after this long without sending a file and without being in an imported "
                    + "list. Import your list again to keep everybody in it."
            ),
            TimeSpan.FromDays(730)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    public static RetentionRule Imports { get; } =
        new(
            "print-imports",
            Translatable("Imports of print members"),
            Translatable(
                "An import can be undone for this long. Its record of the members that it added, changed or "
                    + "removed is then deleted."
            ),
            TimeSpan.FromDays(7)
        );

    public static RetentionRule Printers { get; } =
        new(
            "print-printers",
            Translatable("Unused personal printers"),
            Translatable("A personal printer is deleted with its email address this long after its last document."),
            TimeSpan.FromDays(400)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    public static RetentionRule MailCodes { get; } =
        new(
            "print-mail-codes",
            Translatable("Confirmation codes for printing by email"),
            Translatable("A code is deleted this long after it was sent, with the email address and the IP address."),
            TimeSpan.FromDays(1)
        )
        {
            Minimum = MailCodeStore.RateLimitWindow,
        };

    public static RetentionRule Mailbox { get; } =
        new(
            "print-mailbox",
            Translatable("Emails left in the print mailbox"),
            Translatable(
                "Emails from unknown senders and emails that could not be processed are deleted from the "
                    + "inbox this long after they arrived."
            ),
            TimeSpan.FromDays(30)
        );
}
