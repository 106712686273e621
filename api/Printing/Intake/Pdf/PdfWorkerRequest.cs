namespace Actors.Api.Printing;

/// <summary>One file for <see cref="PdfWorker"/>.</summary>
/// <param name="Photo">How to convert a JPEG or PNG, or null to check a PDF.</param>
internal sealed record PdfWorkerRequest(string Path, PhotoLayout? Photo = null)
{
    public static PdfWorkerRequest FromLine(string line) =>
        line.Split('\t', 3) is [var layout and ("fit" or "fill"), var colours, var path]
            ? new(path, new PhotoLayout(layout is "fill", colours is "gray"))
            : new(line);

    public string ToLine()
    {
        if (Photo is null)
        {
            return Path;
        }

        return string.Join('\t', Photo.Fill ? "fill" : "fit", Photo.Gray ? "gray" : "color", Path);
    }
}
