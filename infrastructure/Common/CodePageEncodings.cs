using System.Runtime.CompilerServices;

namespace Actors;

/// <summary>Makes encodings such as Windows-1252 available, which .NET does not register by default.</summary>
/// <remarks>
/// ExcelDataReader and MimeKit look them up by number or name. MimeKit remembers a failed lookup until the process
/// ends, so they must be registered before any other code runs.
/// </remarks>
internal static class CodePageEncodings
{
#pragma warning disable CA2255 // Only our own programs use this library, and all of them load it first.
    [ModuleInitializer]
#pragma warning restore CA2255
    internal static void Register() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
}
