using Mono.Cecil;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Checks that tickets are changed only through <see cref="Tickets"/> (ADR 109).</summary>
public sealed class TicketEntryPointTests
{
    private static readonly string[] s_grains =
    [
        nameof(CertificateGrain),
        nameof(CertificateIssuerGrain),
        nameof(TicketReplacementGrain),
    ];

    /// <summary>Any class may read and scan. Every other method is restricted, also a new one.</summary>
    private static readonly (string Type, string Method)[] s_openMethods =
    [
        (nameof(ICertificateGrain), nameof(ICertificateGrain.GetAsync)),
        (nameof(ICertificateGrain), nameof(ICertificateGrain.ReadMetadataAsync)),
        (nameof(ICertificateGrain), nameof(ICertificateGrain.ScanAsync)),
        (nameof(ITicketReplacementGrain), nameof(ITicketReplacementGrain.UndoAsync)),
        (nameof(ITicketReplacementGrain), nameof(ITicketReplacementGrain.MovePassagesAsync)),
    ];

    private static readonly Call[] s_calls =
    [
        .. ProductAssemblies.All.SelectMany(assembly => ReadCalls(assembly.Location)),
    ];

    [Fact]
    public void TicketChangingGrainMethods_AreCalledOnlyByTickets()
    {
        var interfaces = Array.ConvertAll(s_grains, grain => $"I{grain}");

        var callers = ListCallers(call =>
            interfaces.Contains(call.Type) && !s_openMethods.Contains((call.Type, call.Method))
        );

        Assert.Equal([nameof(Tickets)], callers.Except(s_grains));
    }

    [Fact]
    public void SaveCertificate_IsConstructedInOnePlace() =>
        Assert.Equal(
            [nameof(TicketCommands)],
            ListCallers(call => call is { Type: nameof(SaveCertificate), Method: ".ctor" })
        );

    /// <summary>A <c>with</c> expression also compiles to a call that returns the command.</summary>
    [Fact]
    public void SaveCertificate_IsObtainedOrCopiedOnlyByTicketsAndTheGrains()
    {
        string[] rulesOfTheGrains = [nameof(CertificateEdits), nameof(PassPeriods), nameof(SessionTickets)];

        var callers = ListCallers(call => call.ReturnType is nameof(SaveCertificate));

        Assert.Equal([nameof(Tickets)], callers.Except(s_grains).Except(rulesOfTheGrains));
    }

    private static IEnumerable<string> ListCallers(Func<Call, bool> predicate) =>
        s_calls.Where(predicate).Select(call => call.Caller).Distinct();

    /// <summary>Reads the calls between types, except those of the proxies and serializers of Orleans.</summary>
    private static List<Call> ReadCalls(string assemblyPath)
    {
        using var module = ModuleDefinition.ReadModule(assemblyPath);
        return
        [
            .. from type in module.Types
            where !type.Namespace.StartsWith("OrleansCodeGen", StringComparison.Ordinal)
            from method in ListMethods(type)
            where method.HasBody
            from called in method.Body.Instructions.Select(instruction => instruction.Operand).OfType<MethodReference>()
            where called.DeclaringType != type
            select new Call(type.Name, called.DeclaringType.Name, called.Name, called.ReturnType.Name),
        ];
    }

    /// <summary>Lambdas and async methods are compiled into nested types.</summary>
    private static IEnumerable<MethodDefinition> ListMethods(TypeDefinition type) =>
        type.Methods.Concat(type.NestedTypes.SelectMany(ListMethods));

    private sealed record Call(string Caller, string Type, string Method, string ReturnType);
}
