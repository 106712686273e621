namespace Actors.Printing;

/// <summary>The persistent state of a <see cref="PrintFileGrain"/>: the file that currently has the PIN.</summary>
[GenerateSerializer, Alias("actors.printing.file-state")]
internal sealed class PrintFileState
{
    public const string Name = "print-file";

    [Id(0)]
    public StoredPrintFile? File { get; set; }
}
