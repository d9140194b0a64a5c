// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package testenv

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync"

	"github.com/hashicorp/go-version"
)

// oldestTerraform is the first version that has provider functions.
var oldestTerraform = version.Must(version.NewVersion("1.8.0"))

// TerraformVersion returns the version of the terraform on PATH, or an error if it is missing or too old.
var TerraformVersion = sync.OnceValues(terraformVersion)

func terraformVersion() (*version.Version, error) {
	command := exec.Command("terraform", "version", "-json")
	command.Env = append(slices.DeleteFunc(os.Environ(), IsAmbient),
		"CHECKPOINT_DISABLE=1", "TF_CLI_CONFIG_FILE="+os.DevNull)
	output, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("terraform version: %w", err)
	}

	var reported struct {
		Version version.Version `json:"terraform_version"`
	}
	if err := json.Unmarshal(output, &reported); err != nil {
		return nil, fmt.Errorf("terraform version: %w", err)
	}
	if reported.Version.LessThan(oldestTerraform) {
		return nil, fmt.Errorf("terraform %s is older than %s", &reported.Version, oldestTerraform)
	}
	return &reported.Version, nil
}

var checkJDKOnce = sync.OnceValue(checkJDK)

// checkJDK runs the compiler, because macOS has a javac on PATH even without a JDK.
func checkJDK() error {
	if err := exec.Command("javac", "--release", "17", "-version").Run(); err != nil {
		return fmt.Errorf("javac --release 17: %w", err)
	}
	return nil
}
