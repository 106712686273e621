using System.Reflection;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Reads from the API's compiled code which methods each method calls, or makes a delegate of.</summary>
/// <remarks>A call through an interface ends at the interface.</remarks>
public sealed class CallGraph : IDisposable
{
    private readonly DefaultAssemblyResolver _resolver = new();
    private readonly Dictionary<MethodDefinition, MethodDefinition[]> _calls = [];

    public CallGraph()
    {
        _resolver.AddSearchDirectory(AppContext.BaseDirectory);
        Methods =
        [
            .. from assembly in ProductAssemblies.Api
            from type in Load(assembly).GetTypes()
            where IsOurs(type)
            from method in type.Methods
            select method,
        ];
    }

    public IReadOnlyList<MethodDefinition> Methods { get; }

    /// <summary>Returns the outermost type of a method, which for a lambda is the class that contains it.</summary>
    public static TypeReference GetOwner(MethodReference method) => GetOutermost(method.DeclaringType);

    /// <summary>Returns a method's code, which for an async method or an iterator is in its state machine.</summary>
    public static IEnumerable<Instruction> GetInstructions(MethodDefinition method) =>
        method
            .CustomAttributes.Where(attribute =>
                attribute.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal)
            )
            .SelectMany(attribute => ((TypeReference)attribute.ConstructorArguments[0].Value).Resolve().Methods)
            .Append(method)
            .Where(part => part.HasBody)
            .SelectMany(part => part.Body.Instructions);

    public MethodDefinition GetDefinition(MethodInfo method) =>
        (MethodDefinition)Load(method.Module.Assembly).LookupToken(method.MetadataToken);

    public IReadOnlyList<MethodDefinition> GetCalls(MethodDefinition method)
    {
        if (!_calls.TryGetValue(method, out var calls))
        {
            var references = GetInstructions(method)
                .Select(instruction => instruction.Operand)
                .OfType<MethodReference>();
            calls = [.. references.Where(call => IsOurs(call.DeclaringType)).Select(call => call.Resolve())];
            _calls[method] = calls;
        }

        return calls;
    }

    /// <summary>Returns the methods that a method calls directly or indirectly.</summary>
    /// <param name="follows">Selects the methods whose calls are followed. By default, all are.</param>
    public IReadOnlySet<MethodDefinition> GetReachable(
        MethodDefinition start,
        Func<MethodDefinition, bool>? follows = null
    )
    {
        var reached = new HashSet<MethodDefinition>();
        var pending = new Queue<MethodDefinition>([start]);
        while (pending.TryDequeue(out var method))
        {
            foreach (var call in GetCalls(method))
            {
                if (reached.Add(call) && (follows is null || follows(call)))
                {
                    pending.Enqueue(call);
                }
            }
        }

        return reached;
    }

    public void Dispose() => _resolver.Dispose();

    private static TypeReference GetOutermost(TypeReference type) =>
        type.DeclaringType is { } outer ? GetOutermost(outer) : type;

    private static bool IsOurs(TypeReference type) =>
        !type.IsArray && GetOutermost(type).Namespace.StartsWith("Actors.Api", StringComparison.Ordinal);

    private ModuleDefinition Load(Assembly assembly) =>
        _resolver.Resolve(AssemblyNameReference.Parse(assembly.FullName)).MainModule;
}
