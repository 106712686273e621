namespace Actors.Printing;

/// <summary>Names the status of a refund in the console and in a member's export.</summary>
public static class RefundStatusTexts
{
    public static LocalizableText Get(RefundStatus status) =>
        status switch
        {
            RefundStatus.Requested => Translatable("Refund requested"),
            RefundStatus.Declined => Translatable("Refund declined"),
            _ => TranslatableIn("print", "Refunded"),
        };
}
