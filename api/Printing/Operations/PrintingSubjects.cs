namespace Actors.Api.Printing;

/// <summary>The subjects of this module's status findings.</summary>
internal static class PrintingSubjects
{
    public const string Converter = "converter";
    public const string Terminals = "terminals";
}
