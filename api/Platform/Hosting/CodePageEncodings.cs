using System.Runtime.CompilerServices;

namespace Actors.Api.Hosting;

/// <summary>Makes encodings such as Windows-1252 available, which .NET does not register by default.</summary>
/// <remarks>
/// ExcelDataReader and MimeKit look them up by number or name. MimeKit remembers a failed lookup until the process
/// ends, so they must be registered before any other code runs.
/// </remarks>
internal static class CodePageEncodings
{
    [ModuleInitializer]
    internal static void Register() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
}
