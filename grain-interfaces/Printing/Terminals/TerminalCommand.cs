namespace Actors.Printing;

/// <summary>A maintenance command for a terminal.</summary>
[GenerateSerializer, Alias("actors.printing.command-kind")]
public enum TerminalCommand
{
    /// <summary>Update the terminal's software.</summary>
    Update = 0,

    /// <summary>Restart the terminal.</summary>
    Reboot = 1,
}
