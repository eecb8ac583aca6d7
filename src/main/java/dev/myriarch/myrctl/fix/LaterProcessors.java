package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.blueprint.StepFileEdit;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import java.util.List;
import java.util.stream.Stream;

/**
 * A source's processor follows those of all fragments once the source is a reference. This lists
 * the processors that later fragments add as steps, which keeps them behind it. Pure.
 */
final class LaterProcessors {
    private LaterProcessors() {}

    /**
     * @param current the copy's blueprint, as {@code file} has it
     * @param children the blueprints that extend it
     * @throws MyriarchException for a layout that cannot be edited
     */
    static RepositoryFile listAsSteps(
            RepositoryFile file, EntryCopy copy, Blueprint current, List<Blueprint> children) {
        List<Fragment> later =
                current.fragments().stream()
                        .dropWhile(each -> !copy.group().owns(each.name()))
                        .filter(each -> !copy.group().owns(each.name()))
                        .toList();
        RepositoryFile edited = file;
        for (ListEdit edit : copy.listEdits()) {
            List<String> path = edit.path();
            // A step would put the processor back into a list from which a child removes it.
            if (path.size() != 4
                    || !path.getLast().equals("processors")
                    || children.stream().anyMatch(each -> BlueprintOutline.shortens(each, path))) {
                continue;
            }
            String pipeline = path.get(2);
            List<String> steps =
                    current.steps().stream()
                            .filter(each -> each.pipeline().equals(pipeline))
                            .map(Step::name)
                            .toList();
            for (String id :
                    later.stream().flatMap(each -> added(each, path)).distinct().toList()) {
                if (!steps.contains(id)) {
                    edited =
                            StepFileEdit.addProcessor(
                                    edited,
                                    current.name(),
                                    pipeline,
                                    id,
                                    steps.stream().findFirst());
                }
            }
        }
        return edited;
    }

    /** Only those that it also defines, because a step runs its processor wherever that exists. */
    private static Stream<String> added(Fragment fragment, List<String> path) {
        return fragment.lists().stream()
                .filter(edit -> edit.path().equals(path))
                .flatMap(edit -> edit.add().stream())
                .flatMap(ids -> FragmentGroup.texts(ids.written()))
                .filter(id -> fragment.config().find(List.of("processors", id)).isPresent());
    }
}
