using Actors.Api.Pdf;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Checks that a new document cannot bypass <see cref="TaggedPdf"/> by accident.</summary>
public sealed class UntaggedPdfTests
{
    [Fact]
    public void PdfCanvas_OutsideTaggedPdf_IsCreatedOnlyForBadges() =>
        Assert.Equal(
            ["BadgePdf", nameof(TaggedPdf)],
            CompiledCode.ListCallers(call => call is { Type: nameof(PdfCanvas), Method: ".ctor" })
        );
}
