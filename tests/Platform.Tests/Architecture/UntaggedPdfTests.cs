using Actors.Api.Pdf;
using Mono.Cecil;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Checks that a new document cannot bypass <see cref="TaggedPdf"/> by accident (ADR 139).</summary>
public sealed class UntaggedPdfTests(CallGraph graph) : IClassFixture<CallGraph>
{
    [Fact]
    public void PdfCanvas_OutsideTaggedPdf_IsCreatedOnlyForBadges()
    {
        var creators = graph.Methods.Where(CreatesCanvas).Select(method => CallGraph.GetOwner(method).Name);

        Assert.Equal(["BadgePdf"], creators.Except([nameof(TaggedPdf)], StringComparer.Ordinal));
    }

    private static bool CreatesCanvas(MethodDefinition method) =>
        method.HasBody
        && method.Body.Instructions.Any(instruction =>
            instruction.Operand is MethodReference { Name: ".ctor", DeclaringType.Name: nameof(PdfCanvas) }
        );
}
