package health.countersign.defects;

import java.io.IOException;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.matcher.ElementMatcher;

/** A defect injected into a class of this JVM. Closing it restores the class. */
final class InjectedDefect implements AutoCloseable {
    private static final String ROOT_PACKAGE = "health.countersign.";

    private final Class<?> target;
    private final ClassReloadingStrategy reloading;

    private InjectedDefect(Class<?> target, ClassReloadingStrategy reloading) {
        this.target = target;
        this.reloading = reloading;
    }

    /**
     * Injects a defect by redefining a method.
     *
     * @param target the method, as {@code package.Class#method(ParameterTypes)} relative to the root package
     * @param advice the class that changes the method's behavior
     */
    static InjectedDefect inject(String target, Class<?> advice) throws ClassNotFoundException {
        ByteBuddyAgent.install();
        String[] parts = target.split("#", 2);
        Class<?> type = Class.forName(ROOT_PACKAGE + parts[0]);
        ElementMatcher<MethodDescription> method = each -> signature(each).equals(parts[1]);
        if (TypeDescription.ForLoadedType.of(type)
                        .getDeclaredMethods()
                        .filter(method)
                        .size()
                != 1) {
            throw new IllegalArgumentException(target + " is not there");
        }
        ClassReloadingStrategy reloading = ClassReloadingStrategy.fromInstalledAgent();
        // Stop Byte Buddy from adding helper methods, which the JVM does not allow when a loaded class is redefined.
        ByteBuddy rewriting = new ByteBuddy().with(Implementation.Context.Disabled.Factory.INSTANCE);
        try (DynamicType.Unloaded<?> rewritten =
                rewriting.redefine(type).visit(Advice.to(advice).on(method)).make()) {
            rewritten.load(type.getClassLoader(), reloading);
        }
        HitCounter.reset();
        return new InjectedDefect(type, reloading);
    }

    /** Returns a method's name with the simple names of its parameter types. */
    private static String signature(MethodDescription method) {
        return method.getParameters().asTypeList().asErasures().stream()
                .map(TypeDescription::getSimpleName)
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }

    /** Returns how often the injected code has run. */
    int hits() {
        return HitCounter.count();
    }

    /** Restores the original class. */
    @Override
    public void close() throws IOException {
        reloading.reset(ClassFileLocator.ForClassLoader.of(target.getClassLoader()), target);
    }
}
