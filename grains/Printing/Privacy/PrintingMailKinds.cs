namespace Actors.Printing;

/// <summary>The emails that belong to no member.</summary>
public static class PrintingMailKinds
{
    public static UnownedMailKind UnknownSender { get; } = new("print-unknown-");
}
